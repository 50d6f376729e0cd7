import { expect } from '@playwright/test';
import { saleLink } from './applicationLink.ts';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { LAPTOP, PHONE } from './layout/layoutFaults.ts';
import { like, t } from './strings.ts';
import { textFaultsOf } from './textFaults.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], viewport: LAPTOP.size });

test('after a kill has broken the sale, the page lists its requests', async ({ page }) => {
  await ui.openPage(page, saleLink(15, ['8 kill A']));
  await expect(ui.headlineOf(page)).toContainText(
    /The program reports: “Ticket \d+ was sold more than once”/,
  );
  const list = ui.violationOf(page);
  await expect(ui.headlineOf(page)).toContainText('A acknowledged a write to “stock”');
  await expect(list).toContainText(
    /DECR stock on A(\d+) This write was lost.*DECR stock on A\/\d\1/,
  );
});

test('a link reopens a violation, which leaves an outage visible, marks its line and fits @costly', async ({
  page,
}) => {
  await ui.openPage(page, saleLink(17, ['8 kill A', '16 kill A/1', '16 kill A/2']));
  await expect(ui.headlineOf(page)).toContainText(/sold more than once.*unavailable/);
  await ui.press(page, t('requests.next'));
  await expect(ui.violationOf(page)).toContainText('Violation 2 of');
  await expect(ui.timelineOf(page)).toContainText(t('requests.row'));
  await ui.openEditor(page);
  await expect(page.locator('.cm-line[data-harm]')).toContainText('redis.decr');
  await expect(ui.finishButton(page)).toBeInViewport();
  expect(await textFaultsOf(page)).toEqual([]);
  expect((await axeOf(page).analyze()).violations).toEqual([]);
  await page.setViewportSize(PHONE.size);
  await ui.press(page, t('overview.tab'));
  await expect(ui.violationOf(page)).toBeVisible();
  expect(await textFaultsOf(page)).toEqual([]);
});

test('the editor explains why an action cannot be repeated in another topology @costly', async ({
  page,
}) => {
  await ui.openPage(page, saleLink(2, ['1 A/2> REPLICAOF 10.0.0.2 6379']));
  await ui.openEditor(page);
  await ui.chooseProgram(page, 'Lock');
  await ui.chooseProgram(page, 'Redlock');
  await ui.runWithSameFaults(page);
  await expect(ui.alertOf(page)).toHaveText(like('compare.error_otherTopology'));
});

/** `test/simulator/quickjs/limits.long.test.ts` has more programs for each limit. */
const ENDLESS = [
  ['for (;;);', /steps for one request/],

  ['(function f() { f(); })();', /Line 2: .*stack overflow/],
  ["for (const all = []; ; ) all.push('x'.repeat(1e6));", /memory/],
  ['fetch();', /Line 2: .*fetch.* is not available/],

  ['const = 1;', /An error stopped the program. Line 2/],
] as const;

test('the editor loads on demand, keeps its keys, and the output stays text @costly', async ({
  page,
  context,
}) => {
  const fetched: string[] = [];
  context.on('request', (request) =>
    fetched.push(
      ...(/Workbench|createEditor|editorTheme|fetchQuickJs|\.wasm/.exec(request.url()) ?? []),
    ),
  );
  await ui.openCluster(page);
  await page.waitForFunction(() => performance.getEntriesByName('prefetched').length > 0);
  expect(fetched).toEqual([]);

  await ui.openEditor(page);
  await ui.editorOf(page).press('ControlOrMeta+a');
  await page.keyboard.type('let kz = 2');
  await expect(ui.editorOf(page)).toHaveText('let kz = 2');
  await page.keyboard.press('Tab');
  await expect(ui.editorOf(page)).not.toBeFocused();
  expect(await ui.clockOf(page)).toBe(4);

  const markup = '<i id=own>x</i>';
  await ui.runProgram(
    page,
    `const M = '${markup}'; function request() { record('a', M); return M; } function check(h) { h.expectUnique('a', M); }`,
  );
  await expect(ui.headlineOf(page)).toContainText(`“${markup}”`);
  await expect(ui.violationOf(page)).toContainText(markup);
  await expect(page.locator('#own')).toHaveCount(0);
  expect(new Set(fetched).size).toBe(5);
});

test('a limit or an error ends a faulty program @costly', async ({ page }) => {
  await ui.openCluster(page);
  await ui.openEditor(page);
  for (const [line, error] of ENDLESS) {
    await ui.runProgram(page, `async function request() {\n${line}\n}`);
    await expect(ui.programStatusOf(page)).toContainText(error);
  }
  await expect(page.locator('.cm-line[data-harm]')).toHaveText('const = 1;');
  await expect(ui.headlineOf(page)).toContainText(t('application.stopped'));
});

test('a program that hangs is stopped, and keeps its text @costly', async ({ page }) => {
  await ui.openCluster(page);
  await ui.openEditor(page);
  await ui.withFastWatchdog(page, async () => {
    await ui.runProgram(page, ui.HANGING);
    await expect(ui.alertOf(page)).toContainText(t('program.hung'));
  });
  await expect(ui.editorOf(page)).toHaveText(ui.HANGING);
  await ui.expectProgramsToRun(page);
  await ui.editorOf(page).pressSequentially('//x');
  await page.reload();
  await expect(ui.editorOf(page)).toContainText('//x');
});

test("without 'wasm-unsafe-eval', only applications fail @costly", async ({
  page,
  context,
  complaints,
}) => {
  await context.route(/engine\.worker/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({
      response,
      headers: { ...response.headers(), 'content-security-policy': "default-src 'self'" },
    });
  });
  await ui.openPage(page, saleLink(1));
  await expect(ui.alertOf(page)).toContainText(t('notices.error.noSandbox'));
  await ui.waitForClock(page, 4);
  complaints.splice(0, Infinity, ...complaints.filter((text) => !text.includes('WebAssembly')));
});

test('the headline says that a program without a violation has passed @costly', async ({
  page,
}) => {
  await ui.openPage(page, saleLink(6, []));
  await expect(ui.headlineOf(page)).toContainText(t('application.unbrokenSoFar'));
  await expect(ui.headlineBarOf(page)).toContainText(like('application.unbroken_other'));
});
