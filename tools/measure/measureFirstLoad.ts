/**
 * Measures three median times of a first visit: until the first paint, until the simulation clock
 * starts, and until a master that is killed as soon as the clock starts is shown as killed. Each
 * time is measured at full CPU speed and with 4× CPU throttling.
 *
 * With a revision, it also builds that commit and alternates between the two pages, so that other
 * load on the machine affects both equally. `ratio` is the current time until the clock starts,
 * divided by that of the earlier commit, and `killRatio` is the same for the time until the kill.
 * The exit code is 1 if `ratio` is over the budget.
 */
import type { Harness } from './Harness.ts';
import { median, report } from './results.ts';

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

type Visit = Record<'paintedMs' | 'movesMs' | 'killedMs', number>;

/** Loads the page once with an empty cache and a CPU that is `slowness` times slower. */
async function visit(harness: Harness, url: string, slowness: number): Promise<Visit> {
  const page = await harness.newPage();
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: slowness });
  await page.goto(url, { waitUntil: 'commit' });
  const movesMs = Number(await page.evaluate(WAIT_FOR_MOTION));
  const killedMs = Number(await page.evaluate(WAIT_FOR_KILL));
  const paintedMs = Number(await page.evaluate(FIRST_PAINT));
  await page.close();
  return { paintedMs, movesMs, killedMs };
}

function mediansOf(visits: readonly Visit[]): Visit {
  const of = (name: keyof Visit): number => Math.round(median(visits.map((one) => one[name])));
  return { paintedMs: of('paintedMs'), movesMs: of('movesMs'), killedMs: of('killedMs') };
}

/** Visits the pages in an order that is reversed every round, and returns each page's medians. */
async function visitInTurn(harness: Harness, urls: string[], slowness: number, rounds: number) {
  const pages = urls.map((url) => ({ url, visits: [] as Visit[] }));
  for (let round = 0; round < rounds; round++)
    for (const { url, visits } of round % 2 === 0 ? pages : pages.toReversed())
      visits.push(await visit(harness, url, slowness));
  return pages.map(({ visits }) => mediansOf(visits));
}

export async function measureFirstLoad(harness: Harness, [visits = 11]: number[]): Promise<void> {
  const urls = [await harness.url()];
  const earlier = await harness.serveEarlier();
  if (earlier) urls.push(earlier.url);
  // Discard one visit, because a browser's first page load includes its own startup time.
  await visitInTurn(harness, urls, 1, 1);
  for (const slowness of [1, 4]) {
    const [now, then] = await visitInTurn(harness, urls, slowness, visits);
    const ratioOf = (name: keyof Visit) =>
      now && then && Number((now[name] / then[name]).toFixed(3));
    const ratio = ratioOf('movesMs');
    const beside = then && { commit: earlier?.name, ...then };
    report({ slowness, ...now, beside, ratio, killRatio: ratioOf('killedMs') });
    if (ratio !== undefined && ratio > RATIO_MAX) {
      console.error(`The ratio ${ratio} is over the budget of ${RATIO_MAX}.`);
      process.exitCode = 1;
    }
  }
}
