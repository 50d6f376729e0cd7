/**
 * `node tools/measure/measureCompare.mjs [FOLDER]`
 *
 * Measures the time between frames in Compare in headless Chromium, while the failover of a
 * six-node cluster plays on Redis and on Valkey. Prints one line of JSON.
 */
import { launchChromium } from '../../scripts/chromium.mjs';
import { startStaticServer } from '../../scripts/staticServer.mjs';
import { killNode, spreadOf, waitForClock } from './drivePage.mjs';

const ROUNDS = 3;
const FRAME_TIMES = `new Promise((done) => {
  const times = [];
  let last;
  const tick = (now) => {
    if (last !== undefined) times.push(now - last);
    last = now;
    if (document.querySelector('[role="dialog"] [aria-label="Pause"]') === null) done(times);
    else requestAnimationFrame(tick);
  };
  requestAnimationFrame(tick);
})`;

const site = await startStaticServer({ folder: process.argv[2] ?? 'dist' });
const browser = await launchChromium();
const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
await page.goto(site.url);
await waitForClock(page, 8);
await killNode(page, 'A');
await page.getByRole('button', { name: 'Compare', exact: true }).click();
const clickedMs = performance.now();
await page.getByTestId('compare-outcome').waitFor();
const readyMs = Math.round(performance.now() - clickedMs);
/** @type {number[]} */
const times = [];
for (let round = 0; round < ROUNDS; round++) {
  if (round > 0) await page.keyboard.press('Space');
  times.push(...(await page.evaluate(FRAME_TIMES)));
}
console.log(JSON.stringify({ readyMs, ...spreadOf(times) }));
await browser.close();
await site.close();
