/** One visit is enough to open the guide and the manual offline. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test as base, type Page } from '@playwright/test';
import { attachableHtml } from '../../src/node/bridge/ui/attachableHtml.ts';
import { SERVICE_WORKER } from '../../tools/vite/offlineFiles.mjs';
import { limitFrameRate } from './fixtures.ts';
import { OfflineHost } from './OfflineHost.ts';
import * as ui from './ui.ts';

const EVERYTHING = /^/;

// Requests fail here on purpose, so errors are not collected.
const test = base.extend<{ host: OfflineHost }>({
  serviceWorkers: 'allow',
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the dependencies from this pattern.
  host: async ({}, run) => {
    const host = new OfflineHost();
    await run(host);
    host.close();
  },
  baseURL: async ({ host }, run) => run(await host.start()),
});

/** Waits until the cache of the host's current build lacks only these documents. */
async function expectMissing(page: Page, host: OfflineHost, missing: string[]): Promise<void> {
  const code = readFileSync(join(host.folder, SERVICE_WORKER), 'utf8');
  const { id, documents } = JSON.parse(/\{"id":"\w+","hashes":.*?\}\}/.exec(code)?.[0] ?? '');
  const listMissing = async (): Promise<string[]> => {
    const cached = await page.evaluate(async (build: string) => {
      const name = (await caches.keys()).find((one) => one.endsWith(build));
      const requests = name === undefined ? [] : await (await caches.open(name)).keys();
      return requests.map(({ url }) => url.split('/').slice(4).join('/'));
    }, id);
    return Object.keys(documents).filter((path) => !cached.includes(path));
  };
  await expect.poll(listMissing, { intervals: [500] }).toEqual(missing);
}

/** Opens a page without figures, and returns the files that the host was asked for since. */
async function visit(page: Page, host: OfflineHost, missing: string[] = []): Promise<string[]> {
  await page.goto('manual/hosting');
  host.requests.length = 0;
  await expectMissing(page, host, missing);
  return [...new Set(host.requests)].filter((path) => path !== SERVICE_WORKER);
}

async function pictureWidth(page: Page, address: string): Promise<number> {
  await page.goto(address);
  return page.locator('article img').evaluate(async (image: HTMLImageElement) => {
    image.loading = 'eager';
    await image.decode();
    return image.naturalWidth;
  });
}

test('after a visit to the manual, the whole site opens offline, and a later visit completes the download @costly', async ({
  page,
  host,
}) => {
  await page.addInitScript(limitFrameRate);
  host.unreachable = /^manual\/tabs/;
  const requests = await visit(page, host, ['manual/tabs.html']);
  const firstDocument = requests.findIndex((path) => path.startsWith('guide/'));
  expect(firstDocument).toBeGreaterThan(requests.findLastIndex((one) => one.startsWith('assets/')));
  host.unreachable = EVERYTHING;

  await page.goto('./');
  await expect(ui.pictureOf(page).first()).toBeVisible();
  await page.goto('guide/zh/?from=chat');
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await page.goto('manual/headline.html');
  await expect(page.locator('#the-headline')).toBeInViewport();
  expect(await pictureWidth(page, 'manual/compare')).toBeGreaterThan(0);
  await page.goto('guide');
  await page.getByRole('searchbox').fill('CLUSTERDOWN The cluster is down');
  await page.locator('output a').first().click();
  await expect(page.locator('#clusterdown')).toBeInViewport();
  await page.goto('guide/lost-writes.html#replication-delay');
  await ui.loadFigure(page.locator('#replication-delay'));
  for (const address of ['manual/tabs.html', 'guide/unknown.html', 'guide/slots/'])
    await expect((await page.context().newPage()).goto(address)).rejects.toThrow('net::ERR');

  host.unreachable = null;
  expect(await visit(page, host)).toEqual(['manual/tabs.html', 'manual/tabs']);
});

test('an update downloads only the changes, and the old documents stay until it is complete @costly', async ({
  context,
  host,
}) => {
  let page = await context.newPage();
  await visit(page, host);
  const oldWidth = await pictureWidth(page, 'manual/compare');
  const pictures = join(host.folder, 'manual/pictures');
  cpSync(join(host.folder, 'preview.jpg'), join(pictures, 'compare.avif'));
  host.rebuild();
  const newWidth = await pictureWidth(page, 'manual/compare');
  expect(newWidth).not.toBe(oldWidth);

  host.unreachable = /^manual\/compare/;
  const requests = await visit(page, host, ['manual/compare.html']);
  expect(requests.filter((path) => !/compare|^(index\.html)?$/.test(path))).toEqual([]);
  // The new service worker takes over when the last page of the old one has closed.
  await page.close();
  page = await context.newPage();
  host.unreachable = EVERYTHING;
  expect(await pictureWidth(page, 'manual/compare')).toBe(oldWidth);

  host.unreachable = null;
  await visit(page, host);
  await expect.poll(() => page.evaluate(() => caches.keys())).toHaveLength(1);
  host.unreachable = EVERYTHING;
  expect(await pictureWidth(page, 'manual/compare')).toBe(newWidth);

  // A bridge server now serves the same address.
  host.unreachable = null;
  host.editHtml = (html) => attachableHtml(html, new URL(page.url()).host);
  await page.goto('./');
  const countWorkers = async (): Promise<number> =>
    (await navigator.serviceWorker.getRegistrations()).length;
  await expect.poll(() => page.evaluate(countWorkers)).toBe(0);
  await page.goto('manual/hosting');
  host.requests.length = 0;
  await expect.poll(() => host.requests).toContain('index.html');
  await expect.poll(() => page.evaluate(countWorkers)).toBe(0);
});
