/**
 * Tests slot migration in the page: selecting on the map, rebalancing, moving, leaving a slot open
 * and repairing it.
 */
import { expect } from '@playwright/test';
import { test, WITH_CONSOLE } from './fixtures.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

test.use(WITH_CONSOLE);

test.beforeEach(async ({ page }) => {
  await ui.openRunning(page);
  await ui.openTab(page, 'Slots');
});

test('slots selected by dragging move to another master after a preview of the cost', async ({
  page,
}) => {
  const map = page.getByRole('slider', { name: t('slots.map') });
  const box = await map.boundingBox();
  if (box === null) throw new Error('there is no map');
  // Drag to slot 0, at the left end of the bar.
  await page.mouse.move(box.x + 30, box.y + 14);
  await page.mouse.down();
  await page.mouse.move(box.x - 2, box.y + 14, { steps: 3 });
  await page.mouse.up();
  await page.getByRole('combobox', { name: /^Move \d+ slots to/ }).selectOption('C');
  const plan = page.getByRole('region', { name: 'Migration plan' });
  await plan.getByRole('button', { name: t('slots.estimate') }).click();
  await expect(plan.getByText(/\d+ × MOVED and \d+ × ASK/)).toBeVisible();
  await expect(plan.getByText(/^redis-cli --cluster reshard 10\.0\.0\.1:7000/)).toBeVisible();
  const after = await page.getByRole('row', { name: /^C / }).locator('strong').textContent();

  await map.press('Enter');
  await expect(plan).toBeHidden();
  const owner = page.getByRole('row', { name: new RegExp(`^C ${after} `) });
  await expect(owner).toContainText('0-');
  await expect(ui.rebalanceButton(page)).toBeVisible();
});

test('a job killed halfway leaves a slot open, which is closed as previewed', async ({ page }) => {
  const map = page.getByRole('slider', { name: t('slots.map') });
  await map.press('Home');
  await map.press('Shift+PageDown');
  await expect(page.getByText('0-1024', { exact: true })).toBeVisible();
  await ui.pause(page);
  const line = await page.getByText(/^redis-cli --cluster reshard/).innerText();
  await map.press('Escape');
  await ui.type(page, line);
  const kill = page.getByRole('button', { name: 'Kill redis-cli' });
  const open = page.getByRole('region', { name: /^Slot \d+$/ });
  await page.getByRole('button', { name: 'Next keys' }).click();
  await expect(open).toBeVisible();
  await expect(ui.playButton(page)).toBeVisible();
  await kill.click();
  await expect(open).toContainText(t('slots.leftOpen'));
  await expect(page.getByText('1 open slot')).toBeVisible();
  await expect(open.getByText(like('slots.fixAnnounce'))).toBeVisible();
  await open.getByRole('button', { name: t('slots.runFix') }).click();
  await ui.playButton(page).click();
  await expect(open).toBeHidden();
  await expect(
    page.getByText(like('slots.stoppedAfter', { done: /\d+/, total: 1025 })),
  ).toBeVisible();
  await ui.press(page, /^Select the remaining \d+/);
  await expect(page.getByRole('combobox', { name: /^Move \d+ slots to/ })).toBeVisible();
});

test('Next keys follows one slot to its end', async ({ page }) => {
  const map = page.getByRole('slider', { name: t('slots.map') });
  await ui.command(page, 'Speed: 0.1×');
  await map.press('Home');
  await map.press('Shift+End');
  await map.press('Shift+PageDown');
  await map.press('Enter');
  const next = page.getByRole('button', { name: 'Next keys' });
  const source = page.getByTestId('migration-source');
  await next.click();
  await expect(ui.playButton(page)).toBeVisible();
  await expect(source.locator('code').first()).toBeInViewport();
  const key = await source.locator('code').first().innerText();
  await ui.type(page, 'CLUSTER GETKEYSINSLOT 0 1');
  await expect(page.getByText(like('console.late'))).toBeVisible();

  await next.click();
  await expect(ui.migrationTargetOf(page).locator('code').first()).toHaveText(key);
  await expect(ui.migrationOf(page)).toContainText(t('migration.done'));
});

test('stopping the operation of a move leaves no slot open', async ({ page }) => {
  const map = page.getByRole('slider', { name: t('slots.map') });
  await ui.command(page, 'Speed: 0.1×');
  await map.press('Home');
  await map.press('Shift+End');
  await map.press('Shift+PageDown');
  await map.press('Enter');
  await page.getByRole('button', { name: 'Next keys' }).click();
  await expect(ui.playButton(page)).toBeVisible();
  const stop = ui.buttonOf(page, t('slots.stop'));
  await stop.click();

  await expect(stop).toBeHidden();
  await expect(ui.rebalanceButton(page)).toBeVisible();
});

test('a newer server migrates the selected slots atomically', async ({ page }) => {
  await ui.chooseServer(page, 'Valkey 9.1');
  await expect(ui.deploymentButton(page)).toContainText('Valkey 9.1');
  const map = page.getByRole('slider', { name: t('slots.map') });
  await map.press('Home');
  await map.press('Shift+PageDown');
  await page.getByRole('combobox', { name: /^Move \d+ slots to/ }).selectOption('C');
  await page.getByRole('checkbox', { name: t('slots.atomic') }).check();
  const plan = page.getByRole('region', { name: 'Migration plan' });
  await plan.getByRole('button', { name: t('slots.estimate') }).click();
  await expect(plan.getByText(/^A> CLUSTER MIGRATESLOTS SLOTSRANGE 0 1024 NODE/)).toBeVisible();
  await expect(plan.getByText(/\d+ × MOVED and 0 × ASK/)).toBeVisible();
  await expect(plan.getByText(/^[1-9][\d,]* keys, /)).toBeVisible();

  await map.press('Enter');
  const migration = page.getByRole('region', { name: 'Atomic migration A → C' });
  await expect(migration).toContainText(t('slots.atomic_done', { target: 'C' }));
  await expect(page.getByRole('row', { name: /^C / })).toContainText('0-1024');
});
