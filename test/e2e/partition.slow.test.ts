import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

function meanOf(points: readonly ui.Point[]): ui.Point {
  const sum = points.reduce((a, b) => ({ x: a.x + b.x, y: a.y + b.y }));
  return { x: sum.x / points.length, y: sum.y / points.length };
}

/** Drags a short stroke whose extended line separates the two groups of nodes. */
async function drawPartitionLine(page: Page, these: readonly string[], those: readonly string[]) {
  const near = await Promise.all(these.map((name) => ui.centreOf(page, name)));
  const far = await Promise.all(those.map((name) => ui.centreOf(page, name)));
  const from = meanOf(far);
  const to = meanOf(near);
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const along = { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
  const depth = (at: ui.Point) => at.x * along.x + at.y * along.y;
  const middle = (Math.min(...near.map(depth)) + Math.max(...far.map(depth))) / 2;
  const step = middle - depth(from);
  const foot = { x: from.x + along.x * step, y: from.y + along.y * step };
  await page.mouse.move(foot.x - along.y * 60, foot.y + along.x * 60);
  await page.mouse.down();
  await page.mouse.move(foot.x, foot.y, { steps: 4 });
  await page.mouse.move(foot.x + along.y * 60, foot.y - along.x * 60, { steps: 4 });
  await page.mouse.up();
}

test('a partition is drawn with the mouse, and healed', async ({ page }) => {
  await ui.openCluster(page);
  await ui.chooseFault(page, 'Partition the network', 'Draw a partition');
  await expect(page.getByText(t('stage.drawHint'))).toBeVisible();
  await drawPartitionLine(page, ['A', 'A/1'], ['B', 'B/1', 'C', 'C/1']);
  await ui.confirmPartition(page);

  await ui.listEvents(page);
  await ui.expectEvent(page, 'network is partitioned', like('fault.event_cut', { from: 'A, A/1' }));
  await ui.healButton(page).first().click();
  await ui.expectEvent(page, 'healed', like('fault.event_heal'));
});

test('a one-way partition is created and healed from the list by keyboard', async ({ page }) => {
  await ui.openCluster(page);
  const openDialog = async (): Promise<void> => {
    await ui.faultsOf(page).getByRole('button', { name: 'Partition the network' }).press('Enter');
    await ui.chooseSidesItem(page).press('Enter');
  };
  await openDialog();
  const dialog = ui.partitionDialogOf(page);
  await expect(dialog.getByText(t('faults.none'))).toBeVisible();
  const ofB = dialog.getByRole('checkbox', { name: 'B', exact: true });
  await ofB.press('Space');
  await dialog.getByRole('checkbox', { name: /^One-way partition/ }).press('Space');
  await ui.partitionButton(dialog).press('Enter');
  await expect(dialog).toBeHidden();

  await openDialog();
  await expect(dialog.getByText('partition: B → ✕ A, C, A/1, B/1, C/1')).toBeVisible();
  await ui.buttonOf(dialog, 'Heal').press('Enter');
  await expect(dialog.getByText(t('faults.none'))).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
});

test('one link is cut where it is drawn, and slowed from the menu of its node', async ({
  page,
}) => {
  await ui.openCluster(page);
  await ui.clickArrow(page, 'replication 0 3', 'right');
  await expect(ui.menuOf(page)).toContainText('Link A – A/1');
  await ui.chooseItem(page, 'Cut it');
  await ui.play(page);
  await expect(ui.rowOf(page, 'A/1')).toContainText(/no link|lag [1-9]/);
  await ui.pause(page);
  await page.keyboard.press('h');

  await ui.nodeOf(page, 'B').focus();
  await page.keyboard.press('Shift+F10');
  await ui.menuItemOf(page, t('faults.linkTo')).press('ArrowRight');
  await page.getByRole('menuitem', { name: 'C', exact: true }).press('ArrowRight');
  await ui.menuItemOf(page, 'Slow it (').press('Enter');
  await ui.command(page, 'Partition the network…');
  await expect(ui.dialogOf(page).getByText(/B.*C/).first()).toBeVisible();
});
