/** Tests what a presentation shows, and that its hidden controls and text stay reachable. */
import { expect, type Locator, type Page } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { A_REPLACED, t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], viewport: { width: 1280, height: 720 } });

const panelOf = (page: Page): Locator =>
  page.getByRole('region', { name: t('topbar.presenterMenu') });

async function present(page: Page): Promise<void> {
  await page.keyboard.press('z');
  await expect(ui.presenterMenuButton(page)).toBeVisible();
}

async function heightOf(part: Locator): Promise<number> {
  return (await part.boundingBox())?.height ?? Infinity;
}

function fontPxOf(part: Locator): Promise<number> {
  return part.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize));
}

test('a presentation leaves 480 px for the picture, before and after a failover', async ({
  page,
}) => {
  await ui.openCluster(page);
  await present(page);
  const expectRoom = async (): Promise<void> => {
    expect(await heightOf(ui.headlineBarOf(page))).toBeLessThanOrEqual(104);
    expect(await heightOf(ui.timelineOf(page))).toBeLessThanOrEqual(134);
    expect(await heightOf(page.getByRole('tabpanel'))).toBeGreaterThanOrEqual(480);
  };
  await expect(ui.topBarOf(page)).toBeHidden();
  await expect(page.getByRole('tablist')).toBeHidden();
  await expectRoom();

  await ui.presenterMenuButton(page).click();
  await expect(panelOf(page).getByRole('slider')).toHaveCount(1);
  await expect(ui.lostWritesOf(ui.playerOf(page))).toBeVisible();
  expect((await axeOf(page).analyze()).violations).toEqual([]);
  await ui.killMenuButton(panelOf(page)).click();
  await ui.chooseItem(page, /^Kill A /);
  await expect(panelOf(page)).toBeHidden();
  await expect(page.getByRole('main')).toBeFocused();
  await ui.speedUp(page);
  await page.keyboard.press('Space');
  await expect(ui.headlineOf(page)).toContainText(A_REPLACED);
  await page.keyboard.press('Space');
  await expectRoom();
  expect((await axeOf(page).analyze()).violations).toEqual([]);
});

test('Escape closes the controls and then the presentation, which a button also ends', async ({
  page,
}) => {
  await ui.openPaused(page, 'minority', 14);
  await present(page);

  await ui.presenterMenuButton(page).click();
  await expect(panelOf(page)).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(panelOf(page)).toBeHidden();
  await expect(ui.topBarOf(page)).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(ui.topBarOf(page)).toBeVisible();

  await present(page);
  await ui.backButton(page).click();
  await expect(ui.topBarOf(page)).toBeVisible();
});

test('a notice has large text, and covers neither the headline nor the picture', async ({
  page,
}) => {
  await ui.openCluster(page);
  await present(page);
  // There is no network fault to heal.
  await page.keyboard.press('h');
  const notice = ui.toastOf(page);

  expect(await fontPxOf(notice)).toBeGreaterThanOrEqual(18);
  const timelineTop = (await ui.timelineOf(page).boundingBox())?.y ?? Infinity;
  await expect
    .poll(async () => (await notice.boundingBox())?.y)
    .toBeGreaterThanOrEqual(timelineTop);
});
