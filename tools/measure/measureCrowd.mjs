/**
 * Measures a 1000-node cluster in three sites on the built page in headless Chromium, and prints
 * lines of JSON. It measures the time from the click until the cluster runs, and the time to seek
 * back. It also measures the simulation speed, frame interval and memory while idle, after a master
 * is killed, and with a site partitioned and healed. The worker's peak memory is sampled four times
 * a second, and includes garbage.
 *
 * `[PORT=N] node tools/measure/measureCrowd.mjs [folder of the page] [masters] [seeks]`
 *
 * The folder may also hold a build from before the Overview, whose controls have other names.
 */
import { launchChromiumWithProfile } from '../../scripts/chromium.mjs';
import { fillSetup, focusTimeCursor, SECONDS, spreadOf, waitForClock } from './drivePage.mjs';
import { allocatedMb, askWorker, usedMb } from './heap.mjs';
import { startStaticServer } from '../../scripts/staticServer.mjs';

const masters = Number(process.argv[3] ?? 500);
const seeks = Number(process.argv[4] ?? 9);
const port = Number(process.env['PORT'] ?? 0);
const site = await startStaticServer({ folder: process.argv[2] ?? 'dist', port });
const browser = await launchChromiumWithProfile();
const page = await browser.newPage();
await page.setViewportSize({ width: 1440, height: 900 });
// Report the duration of each seek, from the page's request to the worker's answer.
await page.addInitScript(`{
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (request, ...rest) {
    const startMs = performance.now();
    if (request.name === 'transport.seek')
      this.addEventListener('message', ({ data }) => {
        if (data.id !== request.id) return;
        const toSeconds = Math.round(request.payload.atUs / 1e5) / 10;
        window.onSeekDone?.({ toSeconds, ms: Math.round(performance.now() - startMs) });
      });
    post.call(this, request, ...rest);
  };
}`);
page.setDefaultTimeout(600_000);
await page.goto(site.url);
await waitForClock(page, 1);
const session = await page.context().newCDPSession(page);
const worker = await askWorker(session);
let workerPeakMb = 0;
const sampler = setInterval(() => {
  void allocatedMb(worker).then((mb) => (workerPeakMb = Math.max(workerPeakMb, mb)));
}, 250);
const earlierMenu = page.getByRole('button', { name: 'Lessons and runs' });
const isEarlier = await earlierMenu.isVisible();
if (!isEarlier) await page.getByRole('button', { name: 'Nodes', exact: true }).click();
const list = page.getByRole('navigation', { name: isEarlier ? 'Shards' : 'Nodes' });

/** @param {object} figures */
const report = (figures) => console.log(JSON.stringify(figures));

async function fillEarlierSetup() {
  await earlierMenu.click();
  await page.getByRole('button', { name: 'Your own setup…' }).click();
  const form = page.getByRole('dialog', { name: 'Your own setup' });
  await form.getByLabel('Masters', { exact: true }).fill(String(masters));
  await form.getByLabel('Replicas of each').fill('1');
  return form;
}

async function focusEarlierTimeCursor() {
  await page.getByRole('button', { name: 'Show the whole run' }).click();
  await page.getByRole('slider', { name: 'Time cursor of the whole page' }).focus();
}

async function open() {
  const form = await (isEarlier ? fillEarlierSetup() : fillSetup(page, masters, 1));
  await form
    .getByLabel(isEarlier ? 'Silence after which a node is suspected' : 'Node timeout (ms)')
    .fill('15000');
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
  const { usage } = await page.evaluate('navigator.storage.estimate()');
  return { pageMb, workerMb: await usedMb(worker), workerPeakMb, diskMb: Math.round(usage / 1e6) };
}

/** Measures the time to rewind repeatedly, by a tenth of the run each time. */
async function seekBack() {
  await page.keyboard.press('Space');
  await (isEarlier ? focusEarlierTimeCursor() : focusTimeCursor(page));
  for (let count = 0; count < seeks; count++) {
    await page.evaluate('void (window.seek = new Promise((done) => (window.onSeekDone = done)))');
    await page.keyboard.press('Shift+ArrowLeft');
    /** @type {object} */
    const seek = await page.evaluate('window.seek');
    report({ what: 'a tenth of the run back', ...seek, ...(await memory()) });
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
clearInterval(sampler);
await browser.close();
await site.close();
