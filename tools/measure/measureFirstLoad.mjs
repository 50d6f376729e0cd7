/**
 * First visits to the built page in headless Chromium, as lines of JSON: medians of the times until something is painted,
 * until the cluster's clock moves, and until a master is dead that was killed as soon as it moved; with the page's thread
 * at full speed and at a quarter of it.
 */
import { launchChromium } from '../../scripts/chromium.mjs';
import { startStaticServer } from '../../scripts/staticServer.mjs';

const VISITS = 5;

/** When the clock showed another time than at first. */
const WAIT_FOR_MOTION = `new Promise((done) => {
  let first;
  const look = () => {
    const now = document.querySelector('[data-testid="clock"]')?.textContent;
    first ??= now;
    if (now === first) requestAnimationFrame(look);
    else done(performance.now());
  };
  look();
})`;
/** Presses K, and waits until a row of the list of shards says so. */
const WAIT_FOR_KILL = `new Promise((done) => {
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'k', bubbles: true }));
  const look = () => {
    const shards = document.querySelector('nav[aria-label="Shards"]')?.textContent ?? '';
    if (shards.includes('killed')) done(performance.now());
    else requestAnimationFrame(look);
  };
  look();
})`;
const FIRST_PAINT = `performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? 0`;

/**
 * @param {import('@playwright/test').Browser} browser
 * @param {string} url
 * @param {number} slowness
 */
async function visit(browser, url, slowness) {
  // Each context begins with an empty cache.
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  const page = await context.newPage();
  const session = await context.newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: slowness });
  await page.goto(url, { waitUntil: 'commit' });
  const movesMs = Number(await page.evaluate(WAIT_FOR_MOTION));
  const killedMs = Number(await page.evaluate(WAIT_FOR_KILL));
  const paintedMs = Number(await page.evaluate(FIRST_PAINT));
  await context.close();
  return { paintedMs, movesMs, killedMs };
}

/** @param {readonly number[]} values */
function median(values) {
  return Math.round(values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0);
}

const site = await startStaticServer({ folder: process.argv[2] ?? 'dist' });
const browser = await launchChromium();
for (const slowness of [1, 4]) {
  const visits = [];
  for (let at = 0; at < VISITS; at++) visits.push(await visit(browser, site.url, slowness));
  const paintedMs = median(visits.map((one) => one.paintedMs));
  const movesMs = median(visits.map((one) => one.movesMs));
  const killedMs = median(visits.map((one) => one.killedMs));
  console.log(JSON.stringify({ slowness, paintedMs, movesMs, killedMs }));
}
await browser.close();
await site.close();
