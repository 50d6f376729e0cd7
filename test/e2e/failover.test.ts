import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import * as ui from './ui.ts';

test('a master that its context menu kills is replaced, and the command palette restarts it as a replica', async ({
  page,
}) => {
  await ui.openCluster(page);
  await ui.clickNode(page, 'B', 'right');
  await ui.killItem(page).click();
  await expect(ui.rowOf(page, 'B')).toContainText('killed');
  await ui.runUntil(page, 'promotion');

  await ui.expectFailover(page, 'B');
  await expect(ui.nodeOf(page, 'B/1')).toContainText(/master, 546\d slots, up/);

  await ui.command(page, 'Restart: B');
  await ui.play(page);
  await expect(ui.nodeOf(page, 'B')).toContainText('replica of B/1, up');
});

test('the shortcut of a button does what the button says, with or without a selection @costly', async ({
  page,
}) => {
  await ui.openPage(page);
  await expect(ui.killAButton(ui.headlineBarOf(page))).toHaveAttribute('aria-keyshortcuts', 'K');
  await page.keyboard.press('Escape');
  await expect(ui.nodeOf(page, 'A')).toHaveAttribute('aria-pressed', 'false');
  await expect(ui.killAButton(ui.headlineBarOf(page))).toHaveAttribute('aria-keyshortcuts', 'K');
  await page.keyboard.press('k');

  // Escape has also closed the side panel.
  await ui.toggleNodeList(page);
  await expect(ui.rowOf(page, 'A')).toContainText('killed');
});
