/**
 * Measures a 1000-node cluster in three sites on the built page in headless Chromium, and prints
 * lines of JSON. It measures the time from the click until the cluster runs, and the time to seek
 * back. It also measures the simulation speed, frame interval and memory while idle, after a master
 * is killed, and with a site partitioned and healed.
 *
 * `node tools/measure/measureCrowd.mjs [folder of the page] [masters]`
 */
import { launchChromium } from '../../scripts/chromium.mjs';
import {
  fillSetup,
  focusTimeCursor,
  SECONDS,
  spreadOf,
  waitForClock,
  waitUntil,
} from './drivePage.mjs';
import { askWorker, usedMb } from './heap.mjs';
import { startStaticServer } from '../../scripts/staticServer.mjs';

const masters = Number(process.argv[3] ?? 500);
const site = await startStaticServer({ folder: process.argv[2] ?? 'dist' });
const browser = await launchChromium();
const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
page.setDefaultTimeout(600_000);
await page.goto(site.url);
await waitForClock(page, 1);
const session = await page.context().newCDPSession(page);
const worker = await askWorker(session);
await page.getByRole('button', { name: 'Nodes', exact: true }).click();
const list = page.getByRole('navigation', { name: 'Nodes' });

/** @param {object} figures */
const report = (figures) => console.log(JSON.stringify(figures));

async function open() {
  const form = await fillSetup(page, masters, 1);
  await form.getByLabel('Node timeout (ms)').fill('15000');
  await form.locator('summary', { hasText: 'Network' }).click();
  await form.getByLabel('Sites (data centres)').fill('3');
  const start = form.getByRole('button', { name: 'Start', exact: true });
  await start.focus();
  const startMs = performance.now();
  await page.keyboard.press('Enter');
  await list.getByRole('button', { name: /^Site 3 / }).waitFor();
  await waitForClock(page, 0.1);
  report({
    what: `click to ${masters * 2} living nodes`,
    ms: Math.round(performance.now() - startMs),
  });
}

/**
 * Observes the run for this many virtual seconds. The slowest speed that it reports is the average
 * over the worst two-second window of wall-clock time.
 *
 * @param {string} what
 * @param {number} seconds
 */
async function watch(what, seconds) {
  /** @type {[ms: number, seconds: number][]} */
  const frames = await page.evaluate(`new Promise((done) => {
    const frames = [];
    const tick = (now) => {
      frames.push([now, ${SECONDS}]);
      if (frames.at(-1)[1] < frames[0][1] + ${seconds}) requestAnimationFrame(tick);
      else done(frames);
    };
    requestAnimationFrame(tick);
  })`);
  const gaps = frames.slice(1).map(([ms], at) => ms - (frames[at]?.[0] ?? 0));
  const paces = frames.flatMap((from) => {
    const to = frames.find(([ms]) => ms >= from[0] + 2_000);
    return to === undefined ? [] : paceOf(from, to);
  });
  report({
    what,
    pace: paceOf(frames[0] ?? [], frames.at(-1) ?? []),
    slowestPace: Math.min(...paces),
    ...spreadOf(gaps),
    ...(await memory()),
  });
}

/**
 * Returns virtual seconds per wall-clock second between two samples of [wall ms, virtual seconds].
 *
 * @param {readonly number[]} from
 * @param {readonly number[]} to
 */
function paceOf([fromMs = 0, fromSeconds = 0], [toMs = 0, toSeconds = 0]) {
  return Math.round(((toSeconds - fromSeconds) / (toMs - fromMs)) * 1e5) / 100;
}

async function memory() {
  const pageMb = await usedMb((method) => session.send(/** @type {any} */ (method)));
  return { pageMb, workerMb: await usedMb(worker) };
}

/** Measures the time to rewind twice, by a tenth of the run each time. */
async function seekBack() {
  await page.keyboard.press('Space');
  await focusTimeCursor(page);
  for (const what of ['a tenth of the run back', 'another tenth back']) {
    const [startMs, from] = [performance.now(), Number(await page.evaluate(SECONDS))];
    await page.keyboard.press('Shift+ArrowLeft');
    await waitUntil(page, `${SECONDS} < ${from - 1}`);
    await waitUntil(
      page,
      `new Promise((done) => {
      const before = ${SECONDS};
      setTimeout(() => done(before > ${from * 0.8} && ${SECONDS} === before), 1000);
    })`,
    );
    report({ what, ms: Math.round(performance.now() - startMs - 1_000), ...(await memory()) });
  }
}

await open();
await watch('idle', 10);
await list.getByRole('searchbox', { name: 'Find a node' }).fill('A');
await page.keyboard.press('Enter');
await page.keyboard.press('k');
await watch('a master killed', 30);
await list.getByRole('button', { name: /^Site 3 / }).click();
await page.keyboard.press('x');
await watch('a site cut off', 45);
await page.keyboard.press('h');
await watch('healed', 45);
await seekBack();
await browser.close();
await site.close();
