/** Tests the Overview's sites, and the marks of the timeline's phases. */
import { expect } from '@playwright/test';
import { runOf } from '../support/pairs/pairBench.ts';
import { applicationLink } from './applicationLink.ts';
import { test } from './fixtures.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], reducedMotion: 'reduce' });

test('a site’s name opens its menu, and the sites keep their order when it is isolated', async ({
  page,
}) => {
  await ui.openPage(page, applicationLink(runOf([], 'masters 5; sites 2').setup, 5, []));
  await expect.poll(() => ui.clockOf(page)).toBe(5);
  const site = ui.bandsOf(page).filter({ hasText: 'Site 2' });
  await site.getByRole('button', { name: 'Site 2' }).click();
  await ui.isolateSite2Item(page).click();
  await ui.confirmPartition(page);

  await expect(site).toContainText(/Site 2 · Minority · 2 of 5/);
  expect((await ui.centreOf(page, 'B')).x).toBeGreaterThan((await ui.centreOf(page, 'B/1')).x);
  await expect(ui.cardOf(page, 'B')).not.toContainText('Site');
  await ui.play(page);
  await expect(page.locator('[data-lane="1"]').last()).toHaveAttribute('data-state', 'rejecting');
});

test('the phases have the marks of suspicion, FAIL and the votes @costly', async ({ page }) => {
  await ui.openAfterKill(page, 'A', 12);
  await ui.expandTimeline(page);
  const marks = ui.phasesOf(page).locator('[data-mark]');

  for (const mark of ['suspicion', 'failure', 'vote'])
    await expect(marks.and(page.locator(`[data-mark="${mark}"]`)).first()).toBeVisible();
});

test('on a phone, a tap on a node of the mesh shows its table @costly', async ({ page }) => {
  await ui.openAfterKill(page, 'A', 12);
  await ui.openTab(page, 'Gossip');
  await page.setViewportSize({ width: 390, height: 844 });
  await ui.press(ui.meshOf(page), /^C,/);

  await expect(ui.meshPanelOf(page).getByRole('row').nth(1)).toBeInViewport();
});
