/**
 * Measures how quickly the built page responds in headless Chromium, and prints lines of JSON. It
 * times a key press that kills a node, and a key press that rewinds the run, until the change is
 * painted.
 */
import { launchChromium } from '../../scripts/chromium.mjs';
import { command, focusTimeCursor, spreadOf, waitForClock } from './drivePage.mjs';
import { startStaticServer } from '../../scripts/staticServer.mjs';

const KILLED = [3, 4, 5, 0, 1];
/** Number of rewinds, each by a tenth of the run. */
const SCRUBS = 7;
/** The length of the run in virtual seconds when rewinding starts. */
const SCRUBBED_SECONDS = 60;

/**
 * A script for the page that defines `watch(selector)`. Calling it creates the `reaction` promise,
 * which resolves to the ms from the next key press until the first frame in which the element's
 * text has changed.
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

/** @typedef {import('@playwright/test').Page} Page */

/**
 * Presses a key and returns the ms until the element's text changes.
 *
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
  await focusTimeCursor(page);
  const times = [];
  for (let at = 0; at < SCRUBS; at++)
    times.push(await reaction(page, '[data-testid="clock"]', 'Shift+ArrowLeft'));
  return times;
}

/**
 * @param {string} what
 * @param {readonly number[]} times
 */
function report(what, times) {
  console.log(JSON.stringify({ what, ...spreadOf(times) }));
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

report('kill to paint', await visit(killToPaint));
report('scrub to paint', await visit(scrubToPaint));
await browser.close();
await site.close();
