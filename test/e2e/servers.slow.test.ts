/** Choosing the simulated server in the top bar. */
import { expect } from '@playwright/test';
import { test, WITH_CONSOLE } from './fixtures.ts';
import * as ui from './ui.ts';

test.use(WITH_CONSOLE);

test('a switch replays the faults and is remembered, but a link keeps its own server', async ({
  page,
}) => {
  await ui.openPaused(page, 'three', 5);
  await ui.kill(page, 'A');

  await ui.chooseInDeployment(page, /^Server:/);
  await expect(page.getByRole('menuitemcheckbox')).toHaveCount(6);
  await page.getByRole('menuitemcheckbox', { name: /Valkey 9\.1.*does not wait/ }).click();
  await expect(ui.deploymentButton(page)).toContainText('Valkey 9.1');
  await expect(ui.nodeOf(page, 'A')).toContainText('killed');

  await ui.openPage(page);
  await expect(ui.deploymentButton(page)).toContainText('Valkey 9.1');

  await ui.openPaused(page, 'three', 6);
  await expect(ui.deploymentButton(page)).toContainText('Redis 7.0');
});

test('the console names the servers that have a rejected command', async ({ page }) => {
  await ui.openPaused(page, 'three', 5);
  await page.keyboard.press('/');
  const input = page.getByRole('textbox', { name: /^Command for/ });

  await input.fill('HEXPIRE user:1 60 FIELDS 1 name');
  await input.press('Enter');

  await expect(ui.replies(page)).toContainText(
    'HEXPIRE is available in Redis 7.4, Redis 8.8 and Valkey 9.1.',
  );
});
