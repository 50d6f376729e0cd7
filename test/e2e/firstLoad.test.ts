/** Checks what a first visit loads before and after the simulation starts. */
import { gzipSync } from 'node:zlib';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { DIST } from '../../scripts/build/buildPage.mjs';
import { limitFrameRate } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

const MAIN_SCRIPTS = /(?:src|href)="\.\/assets\/([^"]+\.js)"/g;
const MAIN_STYLES = /href="\.\/assets\/([^"]+\.css)"/g;

/**
 * Size limits in kB of 1000 bytes, gzipped. When a limit is set, a fifth of it is left to spare. The
 * limits exist only to catch a large dependency or a panel that enters the first load by mistake, so
 * never shorten a message to meet them. The budget that matters is the time until the simulation is
 * visibly running (docs/performance.md).
 */
const SIZE_LIMITS: readonly (readonly [part: string, kbMax: number, files: () => string[]])[] = [
  ['the first scripts', 350, () => linkedAssets(MAIN_SCRIPTS)],
  ['the rest of the first screen', 260, () => assetsNamed(/^firstScreen-.*\.js$/)],
  ['the first styles', 13, () => linkedAssets(MAIN_STYLES)],
  ['the fonts', 61, () => assetsNamed(/\.woff2$/)],
  ['the recording of the first seconds', 31, () => assetsNamed(/^opening-.*\.bin$/)],
  ['the engine', 630, () => assetsNamed(/^engine-.*\.js$/)],
];

function linkedAssets(link: RegExp): string[] {
  const html = readFileSync(join(DIST, 'index.html'), 'utf8');
  return [...html.matchAll(link)].map(([, name = '']) => name);
}

function assetsNamed(pattern: RegExp): string[] {
  return readdirSync(join(DIST, 'assets')).filter((name) => pattern.test(name));
}

for (const [part, kbMax, files] of SIZE_LIMITS)
  test(`the size of ${part} is below ${kbMax} kB`, () => {
    const sizes = files().map((name) => gzipSync(readFileSync(join(DIST, 'assets', name))).length);
    const kb = sizes.reduce((sum, size) => sum + size, 0) / 1_000;
    console.log(`${part}: ${kb.toFixed(1)} kB`);

    expect(kb).toBeGreaterThan(0);
    expect(kb).toBeLessThan(kbMax);
  });

test('no script needs the Chinese strings in order to load', () => {
  const importers = assetsNamed(/\.js$/).filter((name) =>
    /(?:from|import)"\.\/chinese-/.test(readFileSync(join(DIST, 'assets', name), 'utf8')),
  );

  expect(assetsNamed(/^chinese-/)).toHaveLength(1);
  expect(importers).toEqual([]);
});

test.use({
  page: async ({ page }, run) => {
    await page.addInitScript(limitFrameRate);
    await run(page);
  },
});

const ENGINE = /\/engine-[^/]+\.js$/;

/** Holds back the matching requests until the returned function is called. */
async function holdBack(page: Page, url: RegExp): Promise<() => void> {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(url, async (route) => {
    await released;
    await route.continue();
  });
  return release;
}

test('the worker starts before the page’s script has loaded, and fetches the engine after it', async ({
  page,
}) => {
  const releasePage = await holdBack(page, /\/index-[^/]+\.js$/);
  const started = page.waitForEvent('worker');
  await page.goto('./', { waitUntil: 'commit' });
  const worker = await started;
  const engineCount = () =>
    worker.evaluate(
      (pattern) =>
        performance.getEntriesByType('resource').filter(({ name }) => name.match(pattern)).length,
      ENGINE.source,
    );
  await expect.poll(() => worker.evaluate('onmessage !== null')).toBe(true);
  expect(await engineCount()).toBe(0);

  releasePage();
  await expect.poll(engineCount).toBe(1);
  expect(page.workers()).toEqual([worker]);
});

test('until the engine has loaded, a dialog is fetched only when it is opened', async ({
  page,
}) => {
  await holdBack(page, ENGINE);
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(request.url()));
  await ui.openPage(page);
  await page.keyboard.press('?');

  await expect(ui.dialogOf(page)).toBeVisible();
  expect(fetched.flatMap((url) => /\/(\w+Dialog|Slots)-/.exec(url)?.[1] ?? [])).toEqual([
    'HelpDialog',
  ]);
  expect(fetched.filter((url) => /\/(playLesson|manyRuns)-/.test(url))).toEqual([]);
});

for (const [name, url] of [
  ['worker', /\/engine\.worker-/],
  ['engine', ENGINE],
] as const)
  test(`the page can start again if the ${name} could not be loaded @costly`, async ({ page }) => {
    await page.route(url, (route) => route.abort());
    await page.goto('./');
    await expect(page.getByText(t('app.lostTitle'))).toBeVisible();

    await page.unroute(url);
    // The button offers to reopen the run if the run had its history entry before the failure.
    const button = (key: 'app.startAgain' | 'app.reopen') =>
      page.getByRole('button', { name: t(key) });
    await button('app.startAgain').or(button('app.reopen')).click();
    await ui.kill(page, 'A');
  });

test('the simulation plays before the engine has loaded, and the engine then applies pending inputs @costly', async ({
  page,
}) => {
  const releaseEngine = await holdBack(page, ENGINE);
  await ui.openPage(page);
  await ui.waitForClock(page, 4.5);
  await page.keyboard.press('k');
  const stoodAtS = await ui.clockOf(page);
  await expect(ui.nodeOf(page, 'A')).not.toContainText('killed');
  releaseEngine();
  await expect(ui.nodeOf(page, 'A')).toContainText('killed');
  expect(await ui.clockOf(page)).toBeGreaterThanOrEqual(stoodAtS);
});

test('a shortcut and a command that are typed before the page has loaded are not lost @costly', async ({
  page,
}) => {
  const releasePage = await holdBack(page, /\/index-[^/]+\.js$/);
  const releaseConsole = await holdBack(page, /\/ConsoleView-[^/]+\.js$/);
  const started = page.waitForEvent('worker');
  await page.goto('./', { waitUntil: 'commit' });
  await started;

  await page.keyboard.type('/ECHO kk');
  releasePage();
  await ui.waitForClock(page, 4.5);
  await page.keyboard.press('Backspace');
  await page.keyboard.type('ept\n');
  releaseConsole();

  await expect(page.getByRole('log')).toContainText('"kept"');
  await expect(ui.nodesOf(page).filter({ hasText: 'killed' })).toHaveCount(0);
});

test('a search that is typed while the command palette loads is not lost @costly', async ({
  page,
}) => {
  const release = await holdBack(page, /\/Palette-[^/]+\.js$/);
  await ui.openPage(page);

  await ui.openSearch(page);
  await page.keyboard.type('share');
  release();

  await expect(ui.searchField(page)).toHaveValue('share');
});

test('dialogs and panels are there before the user opens them @costly', async ({
  page,
  context,
}) => {
  const files = ['HelpDialog', 'Slots'].map((name) =>
    page.waitForEvent('requestfinished', (request) => request.url().includes(`/${name}-`)),
  );
  await ui.openPage(page);
  await Promise.all(files);
  await context.setOffline(true);

  await ui.openTab(page, 'Slots');
  await expect(ui.slotsPanelOf(page)).toBeVisible();
  await page.keyboard.press('?');
  await expect(ui.dialogOf(page)).toBeVisible();
});

test('the page works without a part that cannot be loaded, says so and tries again @costly', async ({
  page,
}) => {
  await page.route('**/HelpDialog-*.js', (route) => route.abort());
  await ui.openPage(page);
  const notice = ui.alertOf(page).filter({ hasText: t('app.partsMissing') });
  await expect(notice).toBeVisible();
  await ui.kill(page, 'A');

  await page.unroute('**/HelpDialog-*.js');
  await ui.retryButton(notice).click();
  await expect(notice).toBeHidden();
  await page.keyboard.press('?');
  await expect(ui.dialogOf(page)).toBeVisible();
});
