/** Adds, moves and removes nodes and slots on the picture. */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });

/** Opens a card's menu with the keyboard, which works even while an operation moves the cards. */
async function chooseInMenu(page: Page, node: string, ...items: readonly string[]): Promise<void> {
  await ui.nodeOf(page, node).press('Shift+F10');
  for (const name of items) await page.getByRole('menuitem', { name, exact: true }).press('Enter');
  await expect(ui.menuOf(page)).toHaveCount(0);
}

/** A point on the slot bar shortly before the end of A's range. */
async function endOfFirstRange(page: Page): Promise<ui.Point> {
  await ui.showSlotBar(page);
  await expect(page.locator('[data-slot-drag]')).toBeAttached();
  const { x = 0, y = 0, width = 0 } = (await ui.slotBarOf(page).boundingBox()) ?? {};
  return { x: x + width * 0.325, y: y + 10 };
}

test('a card’s menu gives a replica another master, promotes one and removes one', async ({
  page,
}) => {
  await ui.openPaused(page, 'plain', 12);
  await chooseInMenu(page, 'A/2', 'Replicate from', 'A/1');
  await expect(ui.nodeOf(page, 'A/2')).toContainText('replica of A/1');
  await chooseInMenu(page, 'A/1', 'Promote A/1 to master');
  await expect(ui.nodeOf(page, 'A')).toContainText('replica of A/1');
  await chooseInMenu(page, 'A', 'Remove A');
  await expect(ui.cardOf(page, 'A')).toHaveCount(0);

  await ui.addButton(page).press('Enter');
  await ui.menuItemOf(page, 'Add a Sentinel').press('Enter');
  await expect(ui.cardOf(page, 'S1')).toBeVisible();
});

test('slots move by dragging, from a dialog and by rebalancing @costly', async ({ page }) => {
  await ui.openCluster(page);
  const from = await endOfFirstRange(page);
  const to = await ui.centreOf(page, 'C');
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 3 });
  await expect(page.getByText(/^Move 1\d\d slots from A to C$/)).toBeVisible();
  await page.mouse.up();
  await expect(page.getByTitle(/^53\d\d–5460: C/)).toBeAttached();

  await chooseInMenu(page, 'B', 'Give slots to B', 'A number or range of slots…');
  const amount = page.getByRole('textbox', { name: /^Number of slots/ });
  await amount.fill('6000-6001');
  await expect(ui.dialogOf(page)).toContainText('No other master owns these slots.');
  await amount.fill('10');
  await page.getByRole('button', { name: 'Move 10 slots from A to B' }).press('Enter');
  await expect(page.getByTitle(/^Slots 0–9: B/)).toBeAttached();

  await ui.openTab(page, 'Slots');
  await ui.rebalanceButton(page).press('Enter');
  await expect(page.getByRole('row', { name: /^A 546[12] / })).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a finger drags slots onto a master, and a menu adds a replica @costly', async ({
    page,
    context,
  }) => {
    await ui.openCluster(page);
    const session = await context.newCDPSession(page);
    const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...touchPoints: ui.Point[]) =>
      session.send('Input.dispatchTouchEvent', { type, touchPoints });
    await touch('touchStart', await endOfFirstRange(page));
    await touch('touchMove', await ui.centreOf(page, 'C'));
    await expect(page.getByText(/^Move \d+ slots from A to C$/)).toBeVisible();
    await touch('touchEnd');
    await expect(page.getByTitle(/^5\d+–5460: C/)).toBeAttached();

    await ui.addButton(page).press('Enter');
    await ui.menuItemOf(page, 'Add a replica of B').press('Enter');
    await expect(ui.cardOf(page, 'B/2')).toBeAttached();
  });
});
