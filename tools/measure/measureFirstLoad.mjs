/**
 * `node tools/measure/measureFirstLoad.mjs [FOLDER] [--beside REVISION] [--visits N]`
 *
 * Measures first visits to the built page in headless Chromium and prints lines of JSON. They give
 * three median times: until the first paint, until the simulation clock starts, and until a master
 * that is killed as soon as the clock starts is shown as killed. Each time is measured at full CPU
 * speed and with 4× CPU throttling.
 *
 * `--beside` also builds an earlier commit and alternates between the two pages, so that other load
 * on the machine affects both equally. `ratio` is the current time until the clock starts, divided
 * by that of the earlier commit. The exit code is 1 if a ratio is over the budget.
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { launchChromium } from '../../scripts/chromium.mjs';
import { startStaticServer } from '../../scripts/staticServer.mjs';
import { median } from './drivePage.mjs';
import { earlierCheckout, outputOf } from './earlierCheckout.mjs';

/**
 * The time until the simulation starts playing may be at most 10 % longer than in the earlier
 * commit.
 */
const RATIO_MAX = 1.1;

/**
 * A script for the page that resolves with the time at which the displayed simulation clock first
 * changed.
 */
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
/**
 * A script for the page that presses K (the kill shortcut), and waits until a node in the topology
 * is labelled as killed.
 */
const WAIT_FOR_KILL = `new Promise((done) => {
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'k', bubbles: true }));
  const look = () => {
    const nodes = [...document.querySelectorAll('[data-node]')];
    if (nodes.some((node) => node.textContent.includes('killed'))) done(performance.now());
    else requestAnimationFrame(look);
  };
  look();
})`;
const FIRST_PAINT = `performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? 0`;

/**
 * Loads the page once with an empty cache and measures its startup times.
 *
 * @param {import('@playwright/test').Browser} browser
 * @param {string} url
 * @param {number} slowness the CPU throttling factor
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

/** @typedef {Awaited<ReturnType<typeof visit>>} Visit */

/** @param {readonly Visit[]} visits */
function mediansOf(visits) {
  /** @param {keyof Visit} name */
  const of = (name) => Math.round(median(visits.map((one) => one[name])));
  return { paintedMs: of('paintedMs'), movesMs: of('movesMs'), killedMs: of('killedMs') };
}

/**
 * Visits the pages in turn, in an order that is reversed every round.
 *
 * @param {import('@playwright/test').Browser} browser
 * @param {readonly string[]} urls
 * @param {number} slowness
 * @param {number} rounds
 * @returns the medians of each page
 */
async function visitInTurn(browser, urls, slowness, rounds) {
  const pages = urls.map((url) => ({ url, visits: /** @type {Visit[]} */ ([]) }));
  for (let round = 0; round < rounds; round++)
    for (const { url, visits } of round % 2 === 0 ? pages : pages.toReversed())
      visits.push(await visit(browser, url, slowness));
  return pages.map(({ visits }) => mediansOf(visits));
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { beside: { type: 'string' }, visits: { type: 'string', default: '11' } },
});
if (!/^[1-9]\d*$/.test(values.visits)) {
  console.error(`--visits must be a positive whole number, not "${values.visits}"`);
  process.exit(2);
}
const earlier = values.beside === undefined ? undefined : earlierCheckout(values.beside);
if (earlier) outputOf(process.execPath, ['scripts/build.mjs'], earlier.folder);
const folders = [positionals[0] ?? 'dist', ...(earlier ? [join(earlier.folder, 'dist')] : [])];
const sites = await Promise.all(folders.map((folder) => startStaticServer({ folder })));
const urls = sites.map(({ url }) => url);
const browser = await launchChromium();
// Discard one visit first, because a browser's first page load includes the browser's own startup
// time.
await visitInTurn(browser, urls, 1, 1);
for (const slowness of [1, 4]) {
  const [now, then] = await visitInTurn(browser, urls, slowness, Number(values.visits));
  const ratio = now && then && Number((now.movesMs / then.movesMs).toFixed(3));
  const beside = then && { commit: earlier?.commit, ...then };
  console.log(JSON.stringify({ slowness, ...now, beside, ratio }));
  if (ratio !== undefined && ratio > RATIO_MAX) {
    console.error(`The ratio ${ratio} is over the budget of ${RATIO_MAX}.`);
    process.exitCode = 1;
  }
}
await browser.close();
await Promise.all(sites.map((site) => site.close()));
earlier?.remove();
