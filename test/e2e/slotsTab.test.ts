/** Tests the slot bar and the data browser in a paused run. */
import { expect, type Page } from '@playwright/test';
import { runOf } from '../support/pairs/pairBench.ts';
import { applicationLink } from './applicationLink.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ hasTouch: true, reducedMotion: 'reduce' });

async function openSlots(page: Page): Promise<void> {
  const { setup, inputs } = runOf(['3 B> RPUSH {user:1}:cart <b>milk tea', '4.9 kill A'], '');
  await ui.openAt(page, applicationLink(setup, 5, inputs), 5);
  await ui.openTab(page, 'Slots');
  await expect(page.getByTestId('key-route')).toHaveText(
    'B owns slot 10778 and accepts commands for this key.',
  );
}

test('a key leads to its owner, and a slot and a node list their keys', async ({ page }) => {
  await openSlots(page);
  const slot = page.getByRole('region', { name: 'Keys in slot 10778' });
  await slot
    .getByRole('row', { name: /cart list 2 items \d+ B none/ })
    .getByRole('button')
    .click();
  await expect(slot).toContainText('<b>milk');
  await page.getByRole('textbox', { name: 'key', exact: true }).fill('b');
  await expect(page.getByTestId('key-route')).toHaveText('A owns slot 3300. A is down.');

  await page.getByTitle('List the keys of B').click();
  const node = ui.keysPanelOf(page);
  const first = await node.getByRole('rowheader').first().innerText();
  await node.getByRole('button', { name: 'Next page' }).click();
  await expect(node.getByRole('rowheader').first()).not.toHaveText(first);
  await node.getByRole('searchbox').fill('cart');
  await expect(node.getByRole('rowheader')).toHaveText(['{user:1}:cart']);
});

test('the keyboard and a finger select slots and zoom in @costly', async ({ page, context }) => {
  await openSlots(page);
  const chart = ui.slotChartOf(page);
  const bar = chart.getByRole('slider');
  for (const key of ['Home', 'Shift+ArrowRight', '+', 'Escape']) await bar.press(key);
  await expect(chart).toContainText('0–7');
  await expect(page.getByTestId('key-route')).toContainText('slot 1.');

  const box = (await bar.boundingBox())!;
  const at = (slot: number) => [{ x: box.x + (box.width * (slot + 0.5)) / 8, y: box.y + 50 }];
  const session = await context.newCDPSession(page);
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: at(2) });
  await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: at(5) });
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await expect(ui.buttonOf(page, /^Move 4 slots/)).toBeVisible();
  await page.getByRole('button', { name: t('slots.showAll') }).click();
  await expect(chart).toContainText('10923–16383');
});

test('the Overview’s slot bar lists its keys, and marks the slot of a typed key @costly', async ({
  page,
}) => {
  const { setup, inputs } = runOf(['3 B> SET a{user:1} 1'], '');
  await ui.openAt(page, applicationLink(setup, 5, inputs), 5);
  await ui.showSlotBar(page);
  const bar = page.getByRole('button', { name: t('cards.exploreSlots') });
  const popover = page.getByRole('dialog', { name: t('cards.slots') });
  const { x = 0, y = 0, width = 0, height = 0 } = (await bar.boundingBox()) ?? {};

  await page.touchscreen.tap(x + (width * 10_816) / 16_384, y + height / 2);
  await expect(popover).toContainText(/Slots 10752–10879B owns this range.*a\{user:1\}/);
  await popover.getByRole('textbox').fill('b');
  await expect(ui.slotPinOf(page)).toHaveText('Slot 3300 is marked.');
  await page.keyboard.press('Escape');
  await expect(bar).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(popover.getByRole('textbox')).toHaveValue('user:1');
});
