/** The guide and the manual, as the build writes them. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { expect, type Page } from '@playwright/test';
import { DIST } from '../../scripts/build/buildPage.mjs';
import { EXERCISES } from '../../src/content/lessons/courses.ts';
import { TOPICS } from '../../src/content/lessons/topics.ts';
import { readLearnPage } from '../../src/page/store/learn.ts';
import type { SearchEntry } from '../../src/text/search/SearchEntry.ts';
import { findPractice } from '../../src/page/store/findPractice.ts';
import { readKept } from '../released/keptRuns.ts';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

const SITE = 'https://site.invalid/base/';
const read = (path: string): string => readFileSync(join(DIST, path), 'utf8');

/** The position and size of every block of the text, and of each figure's controls. */
function boxesOf(page: Page): Promise<string[]> {
  return page.locator('article > *, .controls > *').evaluateAll((all) =>
    all.map((one) => {
      const { x, y, width, height } = one.getBoundingClientRect();
      return [x, y + scrollY, width, height].map(Math.round).join();
    }),
  );
}

test('every released page still exists, with the headings and figures of its guide', () => {
  const addresses = [
    '9998e34e',
    'effdfecd8',
    '2683ac6fd',
    '3fe07cd7a',
    '59d4e79bb',
    'ae07a300e',
  ].flatMap((release) => readKept(`${release}/addresses.txt`).trim().split('\n'));
  const exists = (address: string): boolean => {
    const [path = '', anchor] = address.split('#');
    if (!existsSync(join(DIST, path))) return false;
    const [, moved] = /content="0; url=([^"]+)"/.exec(read(path)) ?? [];
    if (moved && path.startsWith('manual/')) return exists(join(path, '..', moved));
    return !anchor || read(path).includes(` id="${anchor}"`);
  };

  expect(addresses).toContain('manual/teaching.html');
  expect(addresses.filter((address) => !exists(address))).toEqual([]);
});

function readSearchEntries(): readonly SearchEntry[] {
  const [, path = ''] = /data-search="(.+?)"/.exec(read('index.html')) ?? [];
  return JSON.parse(inflateRawSync(readFileSync(join(DIST, path))).toString());
}

test('the search of the site opens a scenario', async ({ page }) => {
  const title = t('topbar.scenario_minority');
  await page.goto('./guide/errors.html');
  await page.getByRole('searchbox').fill(title);
  await page.getByRole('link', { name: `Scenarios › ${title}` }).click();
  await expect(ui.runNameOf(page)).toContainText(title);
});

test('every link of every page and search result leads to a file, an anchor or an exercise', () => {
  const files = ['guide', 'manual'].flatMap((folder) =>
    readdirSync(join(DIST, folder), { recursive: true, encoding: 'utf8' }).map(
      (path) => `${folder}/${path.replaceAll('\\', '/')}`,
    ),
  );
  const pages = new Map(
    [...files.filter((path) => path.endsWith('.html')), 'teaching.html', 'index.html'].map(
      (path) => [path, read(path)],
    ),
  );
  const links = [
    ...[...pages].flatMap(([path, html]) =>
      [...html.matchAll(/ (?:href|src)="([^"]*)"/g)].map(
        ([, href = '']) => new URL(href, SITE + path),
      ),
    ),
    ...readSearchEntries().flatMap(({ en, zh = en }) =>
      [en, zh].map(({ url }) => new URL(url, SITE)),
    ),
  ].filter(({ origin }) => SITE.startsWith(origin));
  const isValid = ({ href, pathname, hash }: URL): boolean => {
    const [path, anchor] = [pathname.slice('/base/'.length), decodeURIComponent(hash.slice(1))];
    if (!href.startsWith(SITE)) return false;
    if (path === '' && findPractice(anchor.split('?')[0])) return true;
    if (path === '' && TOPICS.some(({ name }) => name === readLearnPage(anchor))) return true;
    if (path === '')
      return /^$|^s2\./.test(anchor) || EXERCISES.some(({ name }) => name === anchor.split('?')[0]);
    return anchor === ''
      ? existsSync(join(DIST, path))
      : pages.get(path)?.includes(` id="${anchor}"`) === true;
  };

  expect(links.length).toBeGreaterThan(3_000);
  expect(links.filter((link) => !isValid(link)).map(String)).toEqual([]);
  for (const [path, html] of [...pages].slice(0, -2)) {
    if (html.includes('<meta http-equiv="refresh"')) continue;
    expect(html, path).toMatch(/<title>.+<\/title>.*<meta name="description" content="[^"]{20}/);
    expect(html, path).not.toMatch(/<\w+[^<>]* style="|<style|<script(?![^>]* src=)|>cards\.\w+/);
    expect(html, path).not.toContain('<th></th>');
  }
});

test('a figure works by keyboard, its numbers follow it, and the playground continues it', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./guide/lost-writes.html');
  const figure = page.locator('figure#replication-delay');
  await ui.loadFigure(figure);
  const numbers = page.locator('[data-figure="replication-delay"]');
  await expect(numbers).toHaveText(['2', '0']);

  await figure.getByRole('slider').press('ArrowRight');
  await expect(numbers).toHaveText(['3', '0']);
  await expect(figure).toHaveAttribute('data-status', 'paused');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');

  await expect(figure).toHaveAttribute('data-status', 'over');
  await expect(numbers).toHaveText(['0', '3']);
  await expect(ui.figureActionOf(figure)).toBeFocused();
  expect((await axeOf(page).analyze()).violations).toEqual([]);

  await figure.getByRole('link', { name: 'Open in the playground' }).press('Enter');
  await expect(ui.cardsOf(page).first()).toContainText('killed');
  await expect(ui.lostPileOfA(page)).toHaveAttribute('data-count', '3');
});

test('figures share a worker, and move nothing when they load @costly', async ({ page }) => {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/startFigure-*.js', (route) => released.then(() => route.continue()));
  await page.goto('./guide/elections.html');
  await page.evaluate(() => document.fonts.ready);
  const before = await boxesOf(page);
  release();
  for (const figure of await page.locator('figure').all()) await ui.loadFigure(figure);
  expect(await boxesOf(page)).toEqual(before);
  expect(page.workers()).toHaveLength(1);
});

test('an earlier address of a question opens its answer, which plays by itself and moves nothing @costly', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto('./guide/questions.html#consistency');
  await expect(page).toHaveTitle(/^Can Redis lose a write/);
  await page.evaluate(() => document.fonts.ready);
  const before = await boxesOf(page);
  const figure = page.getByRole('figure');

  await expect(ui.figureCaptionOf(figure)).toHaveText(/^Yes\. A replied OK to 25 writes/);
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();
  await expect(figure).toBeInViewport({ ratio: 1 });
  expect(await boxesOf(page)).toEqual(before);
  expect((await axeOf(page).analyze()).violations).toEqual([]);

  await figure.getByRole('slider').press('End');
  await figure.getByRole('button', { name: 'A/1 takes over' }).click();
  await expect(ui.figureCaptionOf(figure)).toContainText('50 writes');
  await page.getByRole('link', { name: 'What is split brain?' }).click();
  await expect(page).toHaveURL(/answers\/split-brain\.html$/);
});

test.describe('on a phone, in the dark', () => {
  test.use({ viewport: { width: 390, height: 844 }, colorScheme: 'dark' });

  test('the widest pages fit the screen, and axe finds nothing in them @costly', async ({
    page,
  }) => {
    for (const address of ['guide/errors.html', 'guide/zh/errors.html', 'manual/bridge.html']) {
      await page.goto(`./${address}`);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
      expect((await axeOf(page).analyze()).violations).toEqual([]);
    }
  });
});

test('without JavaScript and in print, a figure is its last picture with its captions', async ({
  page,
  browser,
  baseURL,
}) => {
  const plain = await (
    await browser.newContext({ javaScriptEnabled: false, baseURL: baseURL ?? '' })
  ).newPage();
  for (const one of [plain, page]) await one.goto('./guide/lost-writes.html');
  await page.emulateMedia({ media: 'print' });

  for (const one of [plain, page]) {
    const figure = one.locator('figure#replication-delay');
    await expect(ui.cardsOf(figure).filter({ visible: true })).toContainText(['Killed', 'A/1']);
    await expect(
      figure.getByRole('img', { name: /^2 writes that A acknowledged are lost/ }),
    ).toBeVisible();
    await expect(figure.locator('figcaption')).toBeVisible();
    await expect(figure.locator('figcaption')).toContainText(
      /Replication delay: 3 s.*struck out are lost/,
    );
    await expect(figure.getByRole('button')).toHaveCount(0);
  }
  await plain.context().close();
});

test('if the worker cannot start, a figure is a still picture that says so', async ({
  page,
  complaints,
}) => {
  await page.route('**/engine.worker-*.js', (route) =>
    route.fulfill({ contentType: 'text/javascript', body: 'throw new Error("broken")' }),
  );
  await page.goto('./guide/lost-writes.html');
  const figure = page.locator('figure#replication-delay');
  await figure.scrollIntoViewIfNeeded();

  await expect(figure.getByText('The simulation could not run in this browser')).toBeVisible();
  await expect(figure.getByText('The orders that are struck out are lost').last()).toBeVisible();
  await expect(figure.getByRole('button')).toHaveCount(0);
  expect(complaints.splice(0)).toEqual(['thrown: broken']);
});

test('the help shows the version and leads to the manual, whose search finds an error, whose run shows it @costly', async ({
  page,
  context,
}) => {
  await ui.openCluster(page);
  await page.keyboard.press('?');
  const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
  await expect(page.getByText(`Slotscope ${version}, engine version`)).toBeInViewport();
  const opened = context.waitForEvent('page');
  await page.getByRole('link', { name: 'Manual' }).click();
  const site = await opened;

  await site.getByRole('searchbox').fill('CLUSTERDOWN The cluster is down');
  await expect(site.locator('output a').first()).toContainText('› CLUSTERDOWN');
  expect((await axeOf(site).analyze()).violations).toEqual([]);
  await site.keyboard.press('Enter');
  await expect(site).toHaveURL(/guide\/errors\.html#clusterdown$/);

  const runs = site.getByRole('link', { name: 'Open a run that produces it' });
  await runs.first().click();
  await expect(ui.replies(site).getByText('(error) CLUSTERDOWN The cluster is down')).toBeVisible();
  await expect(ui.replies(site).getByText('GET user:1')).toBeVisible();
  await site.goto('./guide/zh/errors.html');
  await site.getByRole('link', { name: '在实验场中复现' }).last().click();
  await expect(site.getByText("Can't handle RDB format version 12").last()).toBeVisible();
  await expect(site.getByRole('button', { name: '分享' })).toBeVisible();
});

test('a question’s link opens its own view, and closes that of the previous link @costly', async ({
  page,
}) => {
  const openRun = async (name: string): Promise<void> => {
    await page.goto(`./guide/answers/${name}.html`);
    await page.getByRole('link', { name: 'Open the run' }).click();
  };

  await openRun('big-key');
  await expect(ui.replies(page)).toContainText('HGETALL');
  await openRun('slot-count');

  await expect(page.getByRole('tabpanel', { name: 'Messages' })).toBeVisible();
  await expect(ui.replies(page)).toBeHidden();
});
