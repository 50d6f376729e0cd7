/** What a first visit fetches before the cluster moves, and what comes after that. */
import { gzipSync } from 'node:zlib';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { DIST } from '../../scripts/buildPage.mjs';
import { clockOf, kill, openPage, pause, rowOf, waitForClock } from './controls.ts';

/**
 * Budgets in kB of 1000 bytes, gzipped. They catch a large dependency or a panel that enters the first load by mistake.
 * The script's budget is set with 10 % of room; never shorten a message to meet it.
 */
const PAGE_KB_MAX = 225;
const STYLES_KB_MAX = 10;
const OPENING_KB_MAX = 25;

function gzippedKb(path: string): number {
  return gzipSync(readFileSync(join(DIST, path))).length / 1_000;
}

test('the first script stays within its budget', () => {
  const html = readFileSync(join(DIST, 'index.html'), 'utf8');
  const scripts = [...html.matchAll(/(?:src|href)="\.\/(assets\/[^"]+\.js)"/g)];
  const sizes = scripts.map(([, path = '']) => gzippedKb(path));

  expect(sizes.length).toBeGreaterThan(0);
  expect(sizes.reduce((sum, size) => sum + size, 0)).toBeLessThan(PAGE_KB_MAX);
});

test('the first picture waits for its own rules only, and looks the same when all have come', async ({
  page,
}) => {
  const [, first = ''] =
    /href="\.\/(assets\/[^"]+\.css)"/.exec(readFileSync(join(DIST, 'index.html'), 'utf8')) ?? [];
  expect(gzippedKb(first)).toBeLessThan(STYLES_KB_MAX);

  const whole = page.waitForRequest('**/style-*.css');
  await page.route('**/style-*.css', () => {});
  await openPage(page);
  await pause(page);
  const address = (await whole).url();
  const changed = await page.evaluate(
    async (css) => {
      const all = [...document.querySelectorAll('body *')];
      const looks = (): readonly string[] =>
        all
          .map((one) => getComputedStyle(one))
          .map((style) => [...style].map((name) => style.getPropertyValue(name)).join());
      const before = looks();
      document.head.append(Object.assign(document.createElement('style'), { textContent: css }));
      return looks().flatMap((look, at) => (look === before[at] ? [] : [all[at]?.className]));
    },
    await (await page.request.get(address)).text(),
  );
  expect(changed).toEqual([]);
});

test('what is shown until the engine is there is small', () => {
  const [opening = '', ...others] = readdirSync(join(DIST, 'assets')).filter((name) =>
    name.startsWith('opening-'),
  );

  expect(others).toEqual([]);
  expect(gzippedKb(join('assets', opening))).toBeLessThan(OPENING_KB_MAX);
});

test('the cluster moves before the engine is there, which then does what was asked of it', async ({
  page,
}) => {
  let letEngineCome = (): void => {};
  const mayCome = new Promise<void>((resolve) => (letEngineCome = resolve));
  await page.route('**/engine.worker-*.js', async (route) => {
    await mayCome;
    await route.continue();
  });

  await openPage(page);
  await waitForClock(page, 4.5);
  await page.keyboard.press('k');
  const stoodAtS = await clockOf(page);
  await expect(rowOf(page, 'A')).not.toContainText('killed');
  letEngineCome();
  await expect(rowOf(page, 'A')).toContainText('killed');
  expect(await clockOf(page)).toBeGreaterThanOrEqual(stoodAtS);
});

test('dialogs and panels are there before anybody asks for them', async ({ page, context }) => {
  const files = ['HelpDialog', 'Slots'].map((name) =>
    page.waitForEvent('requestfinished', (request) => request.url().includes(`/${name}-`)),
  );
  await openPage(page);
  await Promise.all(files);
  await context.setOffline(true);

  await page.getByRole('tab', { name: 'Slots' }).click();
  await expect(page.getByRole('region', { name: 'Slots' })).toBeVisible();
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
});

test('the page works without a part that cannot be loaded, says so and tries again', async ({
  page,
}) => {
  await page.route('**/HelpDialog-*.js', (route) => route.abort());
  await openPage(page);
  const notice = page.getByRole('alert').filter({ hasText: 'could not be loaded' });
  await expect(notice).toBeVisible();
  await kill(page, 'A');

  await page.unroute('**/HelpDialog-*.js');
  await notice.getByRole('button', { name: 'Try again' }).click();
  await expect(notice).toBeHidden();
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
});
