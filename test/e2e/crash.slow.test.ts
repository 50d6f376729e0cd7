import { expect } from '@playwright/test';
import { command, openRunning, rowOf, waitForClock } from './controls.ts';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';

test('the page survives an engine crash and starts a new engine', async ({ page }) => {
  await openRunning(page);
  await command(page, t('help.crashTest'));

  const screen = page.getByRole('alert');
  await expect(screen).toContainText(t('app.crashTitle'));
  await expect(screen).toContainText('Seed');
  await expect(page.getByText(like('notices.error'))).toHaveCount(0);
  await expect(screen.getByRole('button', { name: t('app.copyReproduction') })).toBeVisible();
  await screen.getByRole('button', { name: 'Start again' }).click();
  await expect(rowOf(page, 'A')).toContainText('master');
  await waitForClock(page, 0.5);
});
