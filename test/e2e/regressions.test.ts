/** Short tests of bugs that only a browser shows. The longer tests of these views are not in the gate. */
import { expect } from '@playwright/test';
import { TAKEOVER } from '../../src/content/lessons/failover/takeover.ts';
import { test } from './fixtures.ts';
import { measurePage } from './layout/measurePage.ts';
import { linkTo } from './linkTo.ts';
import { t } from './strings.ts';
import { smallTextIn } from './textFaults.ts';
import * as ui from './ui.ts';

test('the console’s line is cleared before the engine answers, so the next command is not erased', async ({
  page,
}) => {
  await ui.openRunning(page);
  await page.keyboard.press('/');
  await ui.consoleLine(page).fill('PING');
  // No message from the worker can arrive between the key and the microtask that reads the line.
  const left = await ui.consoleLine(page).evaluate(async (input: HTMLTextAreaElement) => {
    input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
    await Promise.resolve();
    return input.value;
  });
  expect(left).toBe('');
  await expect(ui.replies(page)).toContainText('PONG');
});

test('choosing another start time removes the previous link at once @costly', async ({ page }) => {
  await ui.openAfterKill(page, 'A', 8);
  await ui.shareButton(page).click();
  const link = ui.shareLinkOf(page);
  await expect(link).toHaveValue(/#s2\./);
  const previous = await link.inputValue();

  const shown = await ui.thisMomentOption(page).evaluate(async (radio) => {
    (radio as HTMLInputElement).click();
    await Promise.resolve();
    return document.querySelector<HTMLTextAreaElement>('#share-link')?.value;
  });

  expect(shown).toBe('');
  await expect(link).toHaveValue(/#s2\./);
  expect(await link.inputValue()).not.toBe(previous);
});

test("the event list shows a new run's latest events, wherever it was scrolled @costly", async ({
  page,
}) => {
  await ui.openRunning(page);
  await ui.listEvents(page);
  const newest = ui.eventsOf(page).getByRole('listitem').last();
  await newest.hover();
  await page.mouse.wheel(0, -10_000);
  await expect(page.locator('[aria-posinset="1"]')).toBeInViewport();
  await ui.command(page, 'Scenario: Cluster: 10 masters');

  // Both attributes are read at once, because the list keeps growing.
  const position = (): Promise<number> =>
    newest.evaluate((row) => (row.ariaPosInSet === row.ariaSetSize ? Number(row.ariaPosInSet) : 0));
  await expect.poll(position).toBeGreaterThan(100);
});

test('a dead node’s tabs say that it is dead, and show what its disk keeps', async ({ page }) => {
  await ui.openAfterKill(page, 'C', 4.5);
  await ui.rowOf(page, 'C').click();
  await ui.openTab(page, 'Cluster view');
  await expect(page.getByText(t('inspector.fileNote'))).toBeVisible();
  await expect(page.getByText(/myself,master/)).toBeVisible();
  for (const name of ['INFO', 'Config']) {
    await ui.tabOf(page, name).last().click();
    await expect(page.getByText(t('inspector.downNote'))).toBeVisible();
  }
});

test('a series of clicks on Kill A does not restart A', async ({ page }) => {
  await ui.openAt(page, linkTo({ scenario: 'plain' }, 8), 8);
  await ui.killAButton(page).click({ clickCount: 8, delay: 200 });

  await expect(ui.promoteButton(ui.headlineActionsOf(page))).toBeEnabled();
  await expect(ui.firstCardOf(page)).toContainText('killed');
});

test('the presenter’s controls do not move the buttons when their code arrives late', async ({
  page,
}) => {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/PresenterControls-*.js', (route) => released.then(() => route.continue()));
  await page.setViewportSize({ width: 1280, height: 720 });
  const inputs = [{ atUs: 8_000_000, input: { type: 'node.kill', node: 0 } }] as const;
  await ui.openAt(page, linkTo({ scenario: 'plain', inputs }, 8.5), 8.5);
  await page.keyboard.press('z');
  await expect(ui.presentationOf(page)).toHaveCount(1);
  const remedy = ui.promoteButton(ui.headlineActionsOf(page));
  await expect(remedy).toBeVisible();
  // The diagnosis adds a menu of other actions, which takes its room from this button.
  await expect(ui.headlineMenuOf(page)).toBeVisible();
  await page.evaluate(() => document.fonts.ready);
  const before = await remedy.boundingBox();

  release();

  await expect(ui.presenterMenuButton(page)).toBeVisible();
  expect(await remedy.boundingBox()).toEqual(before);
});

test('the top bar fits at any width', async ({ page }) => {
  await ui.openCluster(page);
  const bar = ui.topBarOf(page);
  for (const width of [320, 360, 920, 1101, 1280]) {
    await page.setViewportSize({ width, height: 720 });
    await expect(bar.getByRole('button').first()).toBeInViewport({ ratio: 1 });
    await expect(ui.moreButton(bar)).toBeInViewport({
      ratio: 1,
    });
  }
});

test('Learn has the large text of a presentation', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await ui.openPage(page, 'takeover');
  await ui.presentButton(page).click();
  await page.keyboard.press('g');
  await ui.openLearnTab(page, 'Lessons');
  await ui.press(page, /^Failover in a cluster/);
  await expect(ui.dialogOf(page).getByText(TAKEOVER.title.en, { exact: true })).toBeVisible();

  await expect.poll(async () => smallTextIn(await measurePage(page), 18)).toEqual([]);
});
