/**
 * Tests exporting charts. Each image is compared with the page's pixels, and each table with the
 * run.
 */
import { readFileSync } from 'node:fs';
import { Resvg } from '@resvg/resvg-js';
import { expect, type Locator, type Page } from '@playwright/test';
import { sampleOf } from '../support/sampleOf.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

async function save(page: Page, title: string, form: string): Promise<Buffer> {
  const menu = title === 'Timeline' ? t('timeline.tracks') : `Save as a file: ${title}`;
  await page.getByRole('button', { name: menu }).first().click();
  const download = await ui.downloadOf(page, () => ui.chooseItem(page, form));
  expect(download.suggestedFilename()).toMatch(
    new RegExp(`^slotscope-[a-z]+-\\d+\\.${form.toLowerCase()}$`),
  );
  return readFileSync(await download.path());
}

/**
 * The fraction of 4 × 4 pixel blocks that differ, among those that are non-empty in either image.
 */
function shareUnlike(page: Page, saved: Buffer, shown: Buffer): Promise<number> {
  return page.evaluate(
    async ([savedPng = '', shownPng = '']) => {
      const read = (png: string): Promise<ImageBitmap> =>
        createImageBitmap(new Blob([Uint8Array.from(atob(png), (c) => c.charCodeAt(0))]));
      const [file, screen] = await Promise.all([read(savedPng), read(shownPng)]);
      // The saved image has twice the pixel density, a margin and a caption, and is cropped to the
      // drawn content.
      const width = Math.min(screen.width, file.width / 2 - 24) >> 2;
      const height = Math.min(screen.height, file.height / 2 - 48) >> 2;
      const blocks = (image: ImageBitmap, margin: number, density: number): Uint8ClampedArray => {
        const context = new OffscreenCanvas(width, height).getContext('2d');
        if (context === null) throw new Error('no canvas');
        const [from, side] = [margin * density, 4 * density];
        context.imageSmoothingQuality = 'high';
        context.drawImage(image, from, from, width * side, height * side, 0, 0, width, height);
        return context.getImageData(0, 0, width, height).data;
      };
      const [a, b] = [blocks(file, 12, 2), blocks(screen, 0, 1)];
      const apart = (x = 0, y = 0): number => Math.abs(x - y);
      let [marked, unlike] = [0, 0];
      for (let at = 0; at < a.length; at++) {
        if (apart(a[at], a[at % 4]) > 24 || apart(b[at], a[at % 4]) > 24) marked++;
        if (apart(a[at], b[at]) > 48) unlike++;
      }
      return unlike / marked;
    },
    [saved.toString('base64'), shown.toString('base64')],
  );
}

interface Chart {
  readonly title: string;
  readonly tab?: string;
  readonly shown: (page: Page) => Locator;
  /** A string that must appear in the drawing as text. */
  readonly text: string;
  readonly rows: RegExp | null;
}

const region = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('region', { name }).last();

const CHARTS: readonly Chart[] = [
  {
    title: 'Timeline',
    shown: (page) => page.getByRole('list', { name: t('timeline.tracks') }).locator('..'),
    text: '>Node B/1<',
    rows: /^\uFEFFtime_s,node,kind,event\r\n[^]*,B\/1,role\.master,B\/1 becomes a master/,
  },
  {
    title: 'Failover',
    shown: (page) =>
      region(page, t('timeline.track_details')).getByRole('table').first().locator('..'),
    text: '>Detection<',
    rows: /\r\ndetect,done,[\d.]+,[\d.]+,\d+,\d+\r\n/,
  },
  {
    title: t('gossip.whoSuspects'),
    tab: 'Gossip',
    shown: (page) => page.getByTestId('failure-flags'),
    text: '>B/1<',
    rows: /\r\nA,B,fail,0\r\n/,
  },
  {
    title: 'Hash slots',
    tab: 'Slots',
    shown: (page) => ui.slotChartOf(page),
    text: '>B/1<',
    rows: /^\uFEFFfirst_slot,last_slot,owner\r\n0,5460,A\r\n5461,10922,B\/1\r\n10923,16383,C\r\n$/,
  },
  {
    title: 'Lag',
    tab: 'Lag',
    shown: (page) => region(page, /^Lag$/).getByRole('figure'),
    text: '>A/1<',
    rows: /\r\nA\/1,[\d.]+,\d+,\d+\r\n/,
  },
  {
    title: 'Latency',
    tab: 'Clients',
    shown: (page) => page.getByRole('figure').filter({ hasText: 'Latency' }),
    text: '>now<',
    rows: /^\uFEFFtime_s,p50_us,p99_us\r\n[\d.]+,\d+,\d+\r\n/,
  },
];

test('charts are exported as displayed, together with their data', async ({ page }) => {
  test.slow();
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(request.url()));
  await page.setViewportSize({ width: 1600, height: 1400 });
  await ui.openCluster(page);
  await ui.kill(page, 'B');
  await ui.runUntil(page, 'promotion');
  await ui.expectFailover(page, 'B');
  expect(fetched.filter((url) => url.includes('chartFile'))).toEqual([]);

  const stage = await ui.downloadOf(page, () =>
    ui.command(page, t('picture.saveStage', { form: 'PNG' })),
  );
  const drawn = await ui.pictureOf(page).screenshot();
  expect(await shareUnlike(page, readFileSync(await stage.path()), drawn)).toBeLessThan(0.05);

  for (const { title, tab, shown, text, rows } of sampleOf(CHARTS, 2)) {
    await test.step(title, async () => {
      if (tab !== undefined) await ui.openTab(page, tab);
      // The killed node is still selected, and its panel replaces the table.
      if (tab === 'Gossip') await ui.closeButton(ui.meshPanelOf(page)).click();
      const svg = (await save(page, title, 'SVG')).toString();
      expect(svg).toContain(text);
      expect(svg.match(/@font-face{font-family:Inter;[^}]+data:font\/woff2/g)).toHaveLength(2);
      expect(svg).toMatch(/simulated by Slotscope · seed \d+/);
      // A renderer other than a browser can read the file too.
      expect(new Resvg(svg, { font: { loadSystemFonts: false } }).width).toBeGreaterThan(300);
      expect(svg.match(/<text /g)?.length).toBeGreaterThan(8);
      if (rows !== null) expect((await save(page, title, 'CSV')).toString()).toMatch(rows);
      const png = await save(page, title, 'PNG');
      const style = '[data-no-picture], [aria-haspopup] { visibility: hidden }';
      const unlike = await shareUnlike(page, png, await shown(page).screenshot({ style }));
      expect(unlike).toBeLessThan(0.05);
    });
  }
});
