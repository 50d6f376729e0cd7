/**
 * Measures what the page costs while it plays: the share of the time for which its main thread is
 * busy, and the CPU time of the whole browser. With a revision, each state is measured on both
 * pages in turn, and a ratio is the current figure divided by the earlier one.
 */
import type { Page } from '@playwright/test';
import { UsageError } from '../../src/node/cli/arguments.mjs';
import * as ui from '../../test/e2e/ui.ts';
import {
  fillSetup,
  HAS_PREFETCHED,
  IS_FAILOVER_OVER,
  killNode,
  startTraffic,
  waitForClock,
  waitUntil,
} from './drivePage.ts';
import type { Harness } from './Harness.ts';
import { report } from './results.ts';

const LAPTOP = { viewport: { width: 1366, height: 650 } };
/** By this time the timeline scrolls. */
const SETTLED_S = 12;
const MEASURED_MS = 8_000;
/** The time that a view gets to render for the first time. */
const OPENING_MS = 1_000;
const POLL_MS = 250;
const SLOWNESS = 4;
const TABS = ['Gossip', 'Slots', 'Lag', 'Clients', 'Messages', 'Persistence'];

type Figures = Readonly<Record<string, number>>;
type State = readonly [name: string, measure: (page: Page) => Promise<Figures>];

/** The states of one group follow each other on one page. */
const GROUPS: Readonly<Record<string, readonly State[]>> = {
  first: [
    ['first screen', (page) => costOf(page)],
    ['paused', (page) => costAfter(page, page.keyboard.press('Space'))],
  ],
  failover: [['failover', (page) => costOf(page, () => playFailover(page))]],
  load: [['Load subject', (page) => costAfter(page, startTraffic(page))]],
  tabs: TABS.map((name) => [`${name} tab`, (page) => costAfter(page, ui.openTab(page, name))]),
  mesh: [
    ['Gossip tab, 30 nodes', (page) => costAfter(page, showMeshOf(page, 15))],
    ['Gossip tab, 30 nodes, a master is killed', (page) => costAfter(page, killNode(page, 'A'))],
  ],
  sentinels: [['Sentinels tab', (page) => costAfter(page, showSentinels(page))]],
  monitor: [['MONITOR under load', (page) => costAfter(page, startMonitor(page))]],
  throttled: [[`failover, throttled ${SLOWNESS}×`, countThrottledFrames]],
};

export async function measureBusy(harness: Harness, _: number[], parts: string[]): Promise<void> {
  const unknown = parts.find((part) => !(part in GROUPS));
  if (unknown !== undefined)
    throw new UsageError(`PART must be one of ${Object.keys(GROUPS).join(', ')}, not '${unknown}'`);
  const earlier = await harness.serveEarlier();
  for (const [group, states] of Object.entries(GROUPS)) {
    if (parts.length > 0 && !parts.includes(group)) continue;
    const now = await visit(harness, await harness.url(), states);
    const then = earlier && (await visit(harness, earlier.url, states));
    for (const [at, [state]] of states.entries()) {
      const before = then?.[at];
      const ratios = before && mapFigures(before, (value, name) => (now[at]?.[name] ?? 0) / value);
      report({ state, ...now[at], beside: before && { commit: earlier?.name, ...before }, ratios });
    }
  }
}

/** The service worker is blocked, because it would download the whole site during the measurement. */
async function visit(harness: Harness, url: string, states: readonly State[]): Promise<Figures[]> {
  const page = await harness.newPage({ ...LAPTOP, serviceWorkers: 'block' });
  await page.goto(url);
  await waitForClock(page, SETTLED_S);
  await waitUntil(page, HAS_PREFETCHED);
  const results = [];
  for (const [, measure] of states) results.push(mapFigures(await measure(page), (value) => value));
  await page.close();
  return results;
}

/** Rounds the results to three decimals. */
function mapFigures(figures: Figures, map: (value: number, name: string) => number): Figures {
  return Object.fromEntries(
    Object.entries(figures).map(([name, value]) => [name, Number(map(value, name).toFixed(3))]),
  );
}

async function costAfter(page: Page, action: Promise<void>): Promise<Figures> {
  await action;
  await page.waitForTimeout(OPENING_MS);
  return costOf(page);
}

async function costOf(page: Page, work = () => page.waitForTimeout(MEASURED_MS)): Promise<Figures> {
  const session = await page.context().newCDPSession(page);
  const browser = await page.context().browser()?.newBrowserCDPSession();
  await session.send('Performance.enable');
  const read = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    const processes = (await browser?.send('SystemInfo.getProcessInfo'))?.processInfo ?? [];
    return new Map([
      ...metrics.map(({ name, value }) => [name, value] as const),
      ['BrowserTime', processes.reduce((sum, { cpuTime }) => sum + cpuTime, 0)],
    ]);
  };
  const before = await read();
  await work();
  const after = await read();
  const growth = (name: string): number => (after.get(name) ?? NaN) - (before.get(name) ?? NaN);
  const perSecond = (name: string): number => growth(name) / growth('Timestamp');
  return {
    mainThreadBusy: perSecond('TaskDuration'),
    browserCores: perSecond('BrowserTime'),
    layoutsPerSecond: perSecond('LayoutCount'),
  };
}

async function playFailover(page: Page): Promise<void> {
  await killNode(page, 'A');
  while (!(await page.evaluate(IS_FAILOVER_OVER))) await page.waitForTimeout(POLL_MS);
}

async function startMonitor(page: Page): Promise<void> {
  await startTraffic(page);
  await ui.consoleButton(page).click();
  await ui.consoleLine(page).fill('MONITOR');
  await page.keyboard.press('Enter');
}

async function showMeshOf(page: Page, masters: number): Promise<void> {
  const form = await fillSetup(page, masters);
  await ui.startButton(form).click();
  await ui.openTab(page, 'Gossip');
  await waitForClock(page, SETTLED_S);
}

async function showSentinels(page: Page): Promise<void> {
  await ui.command(page, 'New deployment…');
  const form = ui.dialogOf(page);
  await ui.modeField(form).selectOption('sentinel');
  await ui.startButton(form).click();
  await ui.openTab(page, 'Sentinels');
  await waitForClock(page, SETTLED_S);
}

/**
 * The compositor draws a frame only if something on the screen has changed. Some frames need no work
 * of the main thread, so those that it contributed to are also counted separately.
 */
async function countThrottledFrames(page: Page): Promise<Figures> {
  const browser = page.context().browser();
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWNESS });
  await browser?.startTracing(page, {
    categories: ['disabled-by-default-devtools.timeline.frame'],
  });
  const startMs = performance.now();
  await playFailover(page);
  const seconds = (performance.now() - startMs) / 1_000;
  const { traceEvents } = JSON.parse(String(await browser?.stopTracing())) as {
    readonly traceEvents: readonly { readonly name: string }[];
  };
  const rateOf = (event: string): number =>
    traceEvents.filter(({ name }) => name === event).length / seconds;
  return {
    framesPerSecond: rateOf('DrawFrame'),
    mainThreadFramesPerSecond: rateOf('BeginMainThreadFrame'),
  };
}
