/**
 * How soon the built page answers in headless Chromium, as lines of JSON: from a key that kills a node, and from one
 * that scrubs through time, until the change is painted; and the time between two frames while a failover is under way.
 */
import { launchChromium } from './chromium.mjs';
import { startStaticServer } from './staticServer.mjs';

const KILLED = [3, 4, 5, 0, 1];
/** Each goes back by a tenth of the run. */
const SCRUBS = 7;
/** How far a run has come when it is scrubbed through: virtual seconds. */
const SCRUBBED_SECONDS = 60;
const FAILOVER_MS = 8_000;
/** Masters, and replicas of each. */
const SIZES = /** @type {const} */ ([
  [3, 1],
  [30, 1],
  [50, 3],
]);

/**
 * `watch(selector)` begins `reaction`: ms from the next key until the first frame with another text in the element
 * has been handed over.
 */
const WATCH = `globalThis.watch = (selector) => void (globalThis.reaction = new Promise((done) => {
  const text = () => document.querySelector(selector)?.textContent;
  const before = text();
  addEventListener('keydown', ({ timeStamp }) => {
    const look = () => {
      if (text() === before) requestAnimationFrame(look);
      else requestAnimationFrame((now) => done(now - timeStamp));
    };
    requestAnimationFrame(look);
  }, { once: true, capture: true });
}))`;

/** Times between frames for so long. */
const FRAMES = `new Promise((done) => {
  const gaps = [];
  const end = performance.now() + ${FAILOVER_MS};
  let last;
  const tick = (now) => {
    if (last !== undefined) gaps.push(now - last);
    last = now;
    if (now < end) requestAnimationFrame(tick);
    else done(gaps);
  };
  requestAnimationFrame(tick);
})`;

/** @typedef {import('@playwright/test').Page} Page */

/**
 * @param {Page} page
 * @param {string} selector
 * @param {string} key
 * @returns {Promise<number>}
 */
async function reaction(page, selector, key) {
  await page.evaluate(`watch(${JSON.stringify(selector)})`);
  await page.keyboard.press(key);
  return Number(await page.evaluate('reaction'));
}

/**
 * @param {Page} page
 * @param {number} seconds
 */
async function waitForClock(page, seconds) {
  await page.waitForFunction((wanted) => {
    const text = document.querySelector('[data-testid="clock"]')?.textContent ?? '';
    const [, minutes = '0', rest = '0'] = /(\d+):(\d+\.\d+)/.exec(text) ?? [];
    return Number(minutes) * 60 + Number(rest) > wanted;
  }, seconds);
}

/**
 * @param {Page} page
 * @param {string} name
 */
async function command(page, name) {
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Commands' }).fill(name);
  await page.getByRole('option').filter({ hasText: name }).first().click();
}

/**
 * @param {Page} page
 * @param {number} node
 */
async function select(page, node) {
  await page.locator(`[data-node="${node}"]`).focus();
  await page.keyboard.press('Enter');
}

/** @param {Page} page */
async function killToPaint(page) {
  const times = [];
  for (const node of KILLED) {
    await select(page, node);
    times.push(await reaction(page, `[data-node="${node}"]`, 'k'));
  }
  return times;
}

/** @param {Page} page */
async function scrubToPaint(page) {
  await command(page, 'Speed: 10×');
  await waitForClock(page, SCRUBBED_SECONDS);
  await page.getByRole('button', { name: 'Show the whole run' }).click();
  await page.getByRole('slider', { name: 'Time cursor' }).focus();
  const times = [];
  for (let at = 0; at < SCRUBS; at++)
    times.push(await reaction(page, '[data-testid="clock"]', 'Shift+ArrowLeft'));
  return times;
}

/**
 * @param {Page} page
 * @param {readonly [masters: number, replicas: number]} size
 */
async function framesInFailover(page, [masters, replicas]) {
  await page.getByRole('button', { name: 'Lessons and runs' }).click();
  await page.getByRole('button', { name: 'Your own setup…' }).click();
  const form = page.getByRole('dialog', { name: 'Your own setup' });
  await form.getByLabel('Masters', { exact: true }).fill(String(masters));
  await form.getByLabel('Replicas of each').fill(String(replicas));
  await form.getByRole('button', { name: 'Start', exact: true }).click();
  await form.waitFor({ state: 'hidden' });
  await page
    .locator(`[data-node="${masters * (replicas + 1) - 1}"]`)
    .waitFor({ state: 'attached' });
  await waitForClock(page, 5);
  await select(page, 0);
  await page.keyboard.press('k');
  return /** @type {number[]} */ (await page.evaluate(FRAMES));
}

/**
 * @param {readonly number[]} times
 * @param {number} share
 */
function quantile(times, share) {
  const at = Math.min(times.length - 1, Math.floor(times.length * share));
  return Math.round(times.toSorted((a, b) => a - b)[at] ?? 0);
}

/**
 * @param {string} what
 * @param {readonly number[]} times
 */
function say(what, times) {
  const [medianMs, p95Ms, mostMs] = [0.5, 0.95, 1].map((share) => quantile(times, share));
  console.log(JSON.stringify({ what, times: times.length, medianMs, p95Ms, mostMs }));
}

const site = await startStaticServer({ folder: process.argv[2] ?? 'dist' });
const browser = await launchChromium();

/** @param {(page: Page) => Promise<number[]>} measure */
async function visit(measure) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.addInitScript(WATCH);
  await page.goto(site.url);
  await waitForClock(page, 2);
  const times = await measure(page);
  await page.close();
  return times;
}

say('kill to paint', await visit(killToPaint));
say('scrub to paint', await visit(scrubToPaint));
for (const size of SIZES) {
  const nodes = size[0] * (size[1] + 1);
  say(
    `frames of ${nodes} nodes in a failover`,
    await visit((page) => framesInFailover(page, size)),
  );
}
await browser.close();
await site.close();
