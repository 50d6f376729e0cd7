import { expect } from '@playwright/test';
import { clickNode, openCluster, openRunning, replies, type } from './controls.ts';
import { test, WITH_CONSOLE } from './fixtures.ts';
import { t } from './strings.ts';

test.use(WITH_CONSOLE);

test('a directive is changed in the inspector by a CONFIG SET that the console shows', async ({
  page,
}) => {
  await openRunning(page);
  await clickNode(page, 'B');
  await page.getByRole('tab', { name: 'Config' }).click();
  await page.getByRole('searchbox', { name: 'Filter' }).fill('cluster-node-timeout');
  await page.getByRole('button', { name: /^cluster-node-timeout: 2000/ }).click();
  const value = page.getByRole('textbox', { name: 'cluster-node-timeout' });
  await value.fill('700');
  await value.press('Enter');
  await expect(replies(page)).toContainText('10.0.0.2:7001> CONFIG SET cluster-node-timeout 700');
  await expect(page.getByRole('button', { name: /^cluster-node-timeout: 700/ })).toBeVisible();

  await page.getByRole('button', { name: /^cluster-node-timeout: 700/ }).click();
  await value.fill('soon');
  await value.press('Enter');
  await expect(replies(page)).toContainText('ERR CONFIG SET failed');
  await expect(page.getByRole('button', { name: /^cluster-node-timeout: 700/ })).toBeVisible();
  await page.getByRole('searchbox', { name: 'Filter' }).fill('nonesuch');
  await expect(page.getByText(t('inspector.noDirective'))).toBeVisible();
});

test('the log opens at its newest line', async ({ page }) => {
  await openCluster(page);
  await clickNode(page, 'B/1');
  await page.getByRole('tab', { name: 'Log' }).click();
  await expect(page.getByText(/MASTER <-> REPLICA sync: Finished with success/)).toBeInViewport();
});

test('the hottest and the biggest keys are a click away, and their names stay text', async ({
  page,
}) => {
  await openRunning(page);
  await clickNode(page, 'B');
  await page.getByRole('button', { name: 'browse', exact: true }).click();
  await expect(page.getByRole('tab', { name: 'Keys' })).toBeFocused();
  await page.getByRole('button', { name: 'Hottest and biggest' }).click();

  await type(page, 'SETRANGE {user:1}<b> 100000 x');

  const lists = page.getByRole('tabpanel', { name: 'Keys' }).getByRole('list');
  await expect(lists.first()).toContainText(/key:\d+.* slot \d+ [\d.]+ %/);
  await expect(lists.last().getByRole('listitem').first()).toHaveText(
    /\{user:1\}<b>.* string 112 KiB/,
  );
});
