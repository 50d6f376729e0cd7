/** Tests Learn: every screen size, keyboard and touch. */
import { expect, type Locator, type Page } from '@playwright/test';
import { sampleOf } from '../support/sampleOf.ts';
import { axeOf } from './axeOf.ts';
import { SLOTS } from '../../src/content/lessons/cluster/slots.ts';
import { CUT_OFF } from '../../src/content/lessons/failover/cutOff.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

function pasteInto(field: Locator, text: string): Promise<void> {
  return field.evaluate((element, given) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', given);
    element.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
    );
  }, text);
}

test('by keys alone: the cluster runs on behind the dialog, and a lesson remembers its step', async ({
  page,
}) => {
  await ui.openPage(page);
  const sheet = ui.learnSheetOf(page);
  await expect(sheet).toBeHidden();
  await page.keyboard.press('g');
  await expect(sheet).toBeFocused();
  await ui.waitForClock(page, await ui.clockOf(page));
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(ui.buttonOf(sheet, /^Start: /)).toBeVisible();

  const [firstStep, secondStep] = CUT_OFF.steps;
  await ui.openSearch(page);
  await page.keyboard.type(CUT_OFF.title.en);
  await expect(page.getByRole('option', { name: CUT_OFF.title.en, selected: true })).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page.getByText(firstStep?.prediction?.question.en as string)).toBeVisible();
  await page.keyboard.press('1');
  await page.getByRole('button', { name: 'Partition A' }).press('PageDown');
  await expect(page).toHaveURL(/#cut-off\/2$/);

  // The address of a lesson's last step does not count as doing the lesson.
  await ui.openPage(page, 'slots/99');
  await expect(ui.nextLessonButton(page)).toBeVisible();
  await ui.openPage(page, 'cut-off/2');
  await expect(page.getByText(secondStep?.text.en as string)).toBeVisible();
  await page.goto('./');
  await ui.learnButton(page).click();
  await ui.openLearnTab(page, 'Lessons');
  await expect(sheet).toContainText(/Slots and redirects 0 of/);
  await sheet.getByRole('button', { name: t('topics.goOn', { title: CUT_OFF.title.en }) }).click();
  await expect(page.getByText(secondStep?.text.en as string)).toBeVisible();
});

test('a redis.conf is pasted into the search, and so is a link', async ({ page }) => {
  const conf = 'maxmemory 10mb\nappendonly yes\n';
  await ui.openCluster(page);
  const field = ui.searchField(page);
  await ui.openSearch(page);
  await pasteInto(field, conf);
  await expect(ui.dialogOf(page)).toContainText('pasted text');
  await page.keyboard.press('Escape');

  await ui.openSearch(page);
  await pasteInto(field, 'https://example.org/slotscope/#slots');
  await expect(page.getByRole('heading', { name: SLOTS.title.en })).toBeVisible();
});

/** The accessibility violations in the dialog, and any element that overflows its container. */
async function flawsIn(page: Page): Promise<readonly string[]> {
  const { violations } = await axeOf(page).include('[role=dialog]').analyze();
  const wide = await ui
    .dialogOf(page)
    .evaluate((sheet) =>
      [sheet, ...sheet.querySelectorAll('section, li, button')]
        .filter((one) => one.scrollWidth > one.clientWidth + 3)
        .map((one) => `too wide: ${one.textContent}`),
    );
  return [...violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`), ...wide];
}

const SCREENS = [
  [1440, 900, 'light', 'en'],
  [1920, 1080, 'dark', 'zh-CN'],
  [1280, 720, 'dark', 'en'],
  [390, 844, 'light', 'zh-CN'],
] as const;

for (const [width, height, colorScheme, locale] of sampleOf(SCREENS, 1))
  test.describe(`${width} × ${height}, ${colorScheme}, ${locale}`, () => {
    test.use({ viewport: { width, height }, colorScheme, locale });

    for (const name of ['questions', 'elections'])
      test(`#learn/${name} fits, passes axe and keeps its back button visible`, async ({
        page,
      }) => {
        await page.goto(`./#learn/${name}`);
        const sheet = ui.dialogOf(page);
        await sheet.getByRole('link').last().scrollIntoViewIfNeeded();
        await expect(ui.buttonOf(sheet, /^(Back|返回)/)).toBeInViewport({
          ratio: 1,
        });
        expect(await flawsIn(page)).toEqual([]);
      });
  });

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the sheet fills the screen, and every part is one tap away', async ({ page }) => {
    await ui.openCluster(page);
    await expect(ui.moreButton(page)).toBeInViewport({
      ratio: 1,
    });
    await ui.learnButton(ui.topBarOf(page)).click();
    const sheet = ui.dialogOf(page);
    expect(await sheet.boundingBox()).toEqual({ x: 0, y: 48, width: 390, height: 796 });

    await ui.openLearnTab(page, 'Practice');
    await expect(ui.regionOf(sheet, 'Labs')).toBeInViewport();
    await sheet.getByRole('combobox', { name: 'Topics' }).selectOption('runbooks');
    await expect(sheet.getByRole('link', { name: 'Restart a cluster' })).toBeInViewport();
    await ui.openLearnTab(page, 'For lecturers');
    await expect(sheet.getByRole('button', { name: 'Class table' })).toBeInViewport();
    expect(await flawsIn(page)).toEqual([]);
    await ui.previousButton(sheet).tap();
    await expect(sheet).toBeHidden();

    await ui.deploymentButton(page).tap();
    await ui.menuItemOf(page, /^New/).tap();
    await ui.menuItemOf(page, 'Other deployments').tap();
    await ui.menuItemOf(page, 'Cluster: 3 masters, no replicas').tap();
    await expect(ui.nodesOf(page).filter({ hasText: /^[A-C]/ })).toHaveCount(3);
  });
});

test('the split brain pauses while both masters have sold the seat', async ({ page }) => {
  await ui.openPage(page, 'learn/partitions');
  await ui.press(page, /^Split brain: two masters/);

  await expect.poll(() => ui.clockOf(page), { timeout: 60_000 }).toBe(18);
  await expect(ui.anyPlayButton(page)).toBeVisible();
  await expect(ui.cardsOf(page).filter({ hasText: 'Ann' })).toHaveCount(1);
});
