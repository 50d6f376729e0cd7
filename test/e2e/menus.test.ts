import { expect } from '@playwright/test';
import { chooseRun, openRunning } from './controls.ts';
import { test } from './fixtures.ts';

test('Space pauses a chosen scenario, and closing the dialog returns the focus to its button', async ({
  page,
}) => {
  await openRunning(page);
  await chooseRun(page, 'A master fails and comes back');
  await expect(page.getByText('A is about to be killed.').first()).toBeVisible();
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Play', exact: true }).first()).toBeVisible();
  await expect(page.getByRole('dialog')).toBeHidden();

  const button = page.getByRole('button', { name: /^Scenarios:/ });
  await button.focus();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('searchbox')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(button).toBeFocused();
});

test('a scenario has a one-line description, and its switch restarts the run with the other setting', async ({
  page,
}) => {
  await openRunning(page);
  await chooseRun(page, 'Two Sentinels');
  await expect(page.getByText('Two machines run one Sentinel each')).toBeVisible();
  const sentinels = page.locator('[data-node]').filter({ hasText: /^S\d/ });
  await expect(sentinels).toHaveCount(2);

  const three = page.getByRole('group', { name: 'Sentinels' }).getByRole('button', { name: '3' });
  await expect(three).toHaveAttribute('aria-pressed', 'false');
  await three.click();
  await expect(three).toHaveAttribute('aria-pressed', 'true');
  await expect(sentinels).toHaveCount(3);
});
