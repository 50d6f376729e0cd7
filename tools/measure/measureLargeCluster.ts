/**
 * Measures a 1000-node cluster in three sites: the time from the click until the cluster runs, and
 * the time to seek back. It also measures the simulation speed, frame interval and memory while
 * idle, after a master is killed, and with a site partitioned and healed. The worker's peak memory
 * is sampled four times a second, and includes garbage.
 *
 * `--page` may also name a build from before the Overview, whose controls have other names.
 */
import type { Locator, Page } from '@playwright/test';
import { launchChromiumWithProfile } from '../../scripts/test/chromium.mjs';
import { UsageError } from '../../src/node/cli/arguments.mjs';
import { FEW_NODES_MAX } from '../../src/model/protocol/Frame.ts';
import * as ui from '../../test/e2e/ui.ts';
import { fillSetup, focusTimeCursor, SECONDS, waitForClock } from './drivePage.ts';
import { VIEWPORT, type Harness } from './Harness.ts';
import { allocatedMb, askWorker, usedMb } from './heap.mjs';
import { report, spreadOf } from './results.ts';

/** Reports the duration of each seek, from the page's request to the worker's answer. */
const TIME_SEEKS = `{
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
}`;

/** Starts sampling the worker's memory, and returns a function that reads all memory metrics. */
async function watchMemory(harness: Harness, page: Page): Promise<() => Promise<object>> {
  const session = await page.context().newCDPSession(page);
  const worker = await askWorker(session);
  let workerPeakMb = 0;
  const sampler = setInterval(() => {
    void allocatedMb(worker).then((mb) => (workerPeakMb = Math.max(workerPeakMb, mb)));
  }, 250);
  harness.onClose(() => clearInterval(sampler));
  return async () => {
    const pageMb = await usedMb((method) => session.send(method as never));
    const { usage } = await page.evaluate<{ usage: number }>('navigator.storage.estimate()');
    return {
      pageMb,
      workerMb: await usedMb(worker),
      workerPeakMb,
      diskMb: Math.round(usage / 1e6),
    };
  };
}

async function fillEarlierSetup(page: Page, masters: number): Promise<Locator> {
  await page.getByRole('button', { name: 'Lessons and runs' }).click();
  await page.getByRole('button', { name: 'Your own setup…' }).click();
  const form = page.getByRole('dialog', { name: 'Your own setup' });
  await ui.mastersField(form).fill(String(masters));
  await form.getByLabel('Replicas of each').fill('1');
  return form;
}

async function focusEarlierTimeCursor(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Show the whole run' }).click();
  await page.getByRole('slider', { name: 'Time cursor of the whole page' }).focus();
}

async function start(page: Page, list: Locator, masters: number, isEarlier: boolean) {
  const form = await (isEarlier ? fillEarlierSetup : fillSetup)(page, masters);
  await form
    .getByLabel(isEarlier ? 'Silence after which a node is suspected' : 'Node timeout (ms)')
    .fill('15000');
  await ui.networkSectionOf(form).click();
  await ui.sitesField(form).fill('3');
  await ui.startButton(form).focus();
  const startMs = performance.now();
  await page.keyboard.press('Enter');
  await list.getByRole('button', { name: /^Site 3 / }).waitFor();
  await waitForClock(page, 0.1);
  const ms = Math.round(performance.now() - startMs);
  report({ what: `click to ${masters * 2} living nodes`, ms });
}

/**
 * Observes the run for this many virtual seconds. The slowest speed that it reports is the average
 * over the worst two-second window of wall-clock time.
 */
async function watchPace(page: Page, seconds: number): Promise<object> {
  const frames: [ms: number, seconds: number][] = await page.evaluate(`new Promise((done) => {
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
  const pace = paceOf(frames[0] ?? [], frames.at(-1) ?? []);
  return { pace, slowestPace: Math.min(...paces), ...spreadOf(gaps) };
}

/** Returns virtual seconds per wall-clock second between two samples of [wall ms, virtual seconds]. */
function paceOf([fromMs = 0, fromS = 0]: number[], [toMs = 0, toS = 0]: number[]): number {
  return Math.round(((toS - fromS) / (toMs - fromMs)) * 1e5) / 100;
}

/** Measures the time to rewind by a tenth of the run. */
async function seekBack(page: Page): Promise<object> {
  await page.evaluate('void (window.seek = new Promise((done) => (window.onSeekDone = done)))');
  await page.keyboard.press('Shift+ArrowLeft');
  return page.evaluate('window.seek');
}

export async function measureLargeCluster(harness: Harness, [masters = 500, seeks = 9]: number[]) {
  // The page lists sites only for a large cluster.
  if (masters * 2 <= FEW_NODES_MAX)
    throw new UsageError(`MASTERS must be more than ${FEW_NODES_MAX / 2}, not '${masters}'`);
  const browser = await launchChromiumWithProfile();
  harness.onClose(() => browser.close());
  const page = await browser.newPage();
  await page.setViewportSize(VIEWPORT);
  await page.addInitScript(TIME_SEEKS);
  page.setDefaultTimeout(600_000);
  await harness.openPage(1, page);
  const memory = await watchMemory(harness, page);
  const watch = async (what: string, seconds: number): Promise<void> =>
    report({ what, ...(await watchPace(page, seconds)), ...(await memory()) });
  const isEarlier = await page.getByRole('button', { name: 'Lessons and runs' }).isVisible();
  if (!isEarlier) await ui.toggleNodeList(page);
  const list = page.getByRole('navigation', { name: isEarlier ? 'Shards' : 'Nodes' });
  await start(page, list, masters, isEarlier);
  await watch('idle', 10);
  await ui.nodeSearchOf(list).fill('A');
  await page.keyboard.press('Enter');
  await page.keyboard.press('k');
  await watch('a master killed', 30);
  await list.getByRole('button', { name: /^Site 3 / }).click();
  await page.keyboard.press('x');
  await page.getByRole('button', { name: 'Partition', exact: true }).last().click();
  await watch('a site cut off', 45);
  await page.keyboard.press('h');
  await watch('healed', 45);
  await page.keyboard.press('Space');
  await (isEarlier ? focusEarlierTimeCursor : focusTimeCursor)(page);
  for (let count = 0; count < seeks; count++)
    report({ what: 'a tenth of the run back', ...(await seekBack(page)), ...(await memory()) });
}
