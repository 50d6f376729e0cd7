/** Tests the page's controls with mouse, touch and keyboard. */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test('Space pauses whatever was clicked last, Enter presses it, and nothing moves meanwhile', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await ui.openRunning(page);
  await ui.clickNode(page, 'B');
  const toggle = ui.consoleButton(page);
  await toggle.click();
  await toggle.click();
  await expect(toggle).toBeFocused();
  await page.keyboard.press('Space');
  await expect(ui.playButton(page)).toBeVisible();

  const follow = ui.rangeButton(page, 'live');
  // Messages can be microseconds apart, which does not count as a rewind, so the steps are ticks.
  await page.keyboard.press('t');
  const before = await ui.playButton(page).boundingBox();
  await page.keyboard.press(',');
  // The first step adds microseconds to the clock. Further steps must not move the menu that has them.
  await expect(ui.clockLabelOf(page)).toContainText(/\.\d{6}/);
  const speedBefore = await ui.speedButton(page).boundingBox();
  await page.keyboard.press(',');
  await expect(page.getByText(t('topbar.lookingBack'), { exact: true })).toBeVisible();
  await expect(follow).toHaveAttribute('aria-pressed', 'false');
  expect(await ui.playButton(page).boundingBox()).toEqual(before);
  expect(await ui.speedButton(page).boundingBox()).toEqual(speedBefore);
  await follow.focus();
  await page.keyboard.press('Enter');
  await expect(follow).toHaveAttribute('aria-pressed', 'true');
  await expect(ui.pauseButton(page).first()).toBeVisible();
});

test('Space presses a button that was reached by keyboard, until that button is clicked', async ({
  page,
}) => {
  await ui.openRunning(page);
  const toggle = page.locator('#timeline-toggle');
  await toggle.click();
  await expect(toggle).toBeFocused();
  const state = await toggle.getAttribute('aria-label');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  await expect(toggle).not.toHaveAttribute('aria-label', String(state));
  await expect(ui.playButton(page)).toBeHidden();

  await toggle.click();
  await expect(toggle).toBeFocused();
  await page.keyboard.press('Space');
  await expect(ui.playButton(page)).toBeVisible();
  await expect(toggle).toHaveAttribute('aria-label', String(state));
});

test('clicking a network link offers its actions', async ({ page }) => {
  await ui.openCluster(page);
  // The links to its peers appear when a node is selected.
  await ui.clickNode(page, 'C');
  await ui.clickArrow(page, 'peer 2 1');
  const offer = page.getByRole('toolbar', { name: 'Link C – B', exact: true });
  // The link's toolbar is below the picture, so it hides no card.
  const stage = await ui.pictureOf(page).boundingBox();
  expect((await offer.boundingBox())?.y).toBeGreaterThanOrEqual(
    (stage?.y ?? 0) + (stage?.height ?? 0),
  );
  await offer.getByRole('button', { name: 'Cut it' }).click();
  await expect(page.getByText(t('headline.link_cut', { from: 'C', to: 'B' }))).toBeVisible();
  await ui.healButton(offer).click();
  await expect(ui.healButton(offer)).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(offer).toBeHidden();
});

test('a site that demands trusted types starts the simulation all the same', async ({ page }) => {
  await page.route(/\/slotscope\/$/, async (route) => {
    const response = await route.fetch();
    const policy = { 'Content-Security-Policy': "require-trusted-types-for 'script'" };
    await route.fulfill({ response, headers: { ...response.headers(), ...policy } });
  });
  await ui.openPage(page);
  await expect(ui.rowOf(page, 'A')).toContainText('master');
});

test('a language that cannot be fetched leaves the page in English', async ({
  page,
  complaints,
}) => {
  await page.addInitScript(() => localStorage.setItem('slotscope.language', '"zh-CN"'));
  await page.route(/chinese/, (route) => route.abort());
  await ui.openPage(page);
  await expect(ui.rowOf(page, 'A')).toContainText('master');
  complaints.length = 0;
});

test('the page is painted before its script is there', async ({ page, complaints }) => {
  await page.route(/assets\/index-.*\.js/, (route) => route.abort());
  await page.goto('./');
  await expect(page.locator('#root')).toHaveText('Slotscope', { useInnerText: true });
  complaints.length = 0;
});
