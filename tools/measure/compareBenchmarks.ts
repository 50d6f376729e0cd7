/**
 * Compares the engine's speed and memory use with an earlier commit.
 *
 * For each benchmark, three processes take turns of a few hundredths of a second: the earlier
 * commit, the current commit, and the earlier commit again. Their turn-by-turn ratios are barely
 * affected by other load on the machine. JIT results vary by a few percent between processes, so
 * all three are restarted a dozen times.
 *
 * The output shows two medians. The first is the current speed relative to the earlier commit (1.1
 * = 10 % faster). The second is the measurement noise, which is the difference between the two
 * processes that run the earlier commit. A benchmark is flagged if it is more than 3 % slower and
 * the slowdown exceeds the noise.
 */
import { CURRENT, linesOf, type Checkout } from './earlierCheckout.ts';
import type { Harness } from './Harness.ts';
import { median, reportTally } from './results.ts';

const WORKER = 'benchTurns.ts';
const ROUNDS = 12;
/** Number of initial measurements that are discarded because the JIT is still compiling. */
const WARM_UP = 40;
/**
 * Matches the 1000-node benchmarks, which take a minute to start in earlier commits. They run only
 * on request, and then for only one round.
 */
const LARGE = / 1000 /;
const LOSS = 0.03;
const GROWTH = 0.05;

/** Runs one round of a benchmark, in which each of three fresh processes runs `turns` slices. */
async function compareOnce(harness: Harness, earlier: Checkout, row: string, turns: number) {
  const workers = [earlier, CURRENT, earlier].map((one) => harness.startWorker(one, WORKER, row));
  const costs: number[][] = [];
  for (let turn = 0; turn < WARM_UP + turns; turn++) {
    const each = await Array.fromAsync(workers, (worker) => worker.work());
    if (turn >= WARM_UP) costs.push(each);
  }
  for (const worker of workers) worker.end();
  const ratio = (at: number): number =>
    median(costs.map((each) => Number(each[0]) / Number(each[at])));
  const us = median(costs.map((each) => Number(each[1])));
  return { speed: ratio(1), noise: Math.abs(ratio(2) - 1), us };
}

/** Compares one benchmark over all rounds, which share the `turns` slices between them. */
async function compare(harness: Harness, earlier: Checkout, row: string, turns: number) {
  const rounds: Record<'speed' | 'noise' | 'us', number>[] = [];
  const count = LARGE.test(row) ? 1 : ROUNDS;
  while (rounds.length < count)
    rounds.push(await compareOnce(harness, earlier, row, Math.ceil(turns / count)));
  const of = (name: 'speed' | 'noise' | 'us'): number => median(rounds.map((one) => one[name]));
  return { speed: of('speed'), noise: of('noise'), us: of('us') };
}

/** Runs the memory benchmark, and returns the bytes per key for each key-value store. */
function memoryOf(checkout: Checkout): readonly { holder: string; bytesPerKey: number }[] {
  const lines = linesOf(checkout, 'tools/bench.ts', '--json', '--only', 'memory');
  return JSON.parse(lines.at(-1) ?? '{}').memory;
}

/** @param parts the beginnings of the names of the benchmarks to compare */
export async function compareBenchmarks(
  harness: Harness,
  [turns = 200]: number[],
  parts: string[],
) {
  const isAsked = (row: string): boolean =>
    parts.length === 0 ? !LARGE.test(row) : parts.some((part) => row.startsWith(part));
  const earlier = harness.checkOut();
  // Listing the benchmarks also bundles the worker, before several processes need it at once.
  const [names = ''] = [CURRENT, earlier].flatMap((one) =>
    linesOf(one, `${one.benchmarks}/${WORKER}`),
  );
  let rows = 0;
  let worse = 0;
  const show = (row: string, cells: readonly string[], isWorse: boolean): void => {
    rows++;
    if (isWorse) worse++;
    const shown = cells.map((cell) => cell.padStart(10)).join(' ');
    console.log(`${row.padEnd(44)}${shown}${isWorse ? '  WORSE' : ''}`);
  };
  for (const row of (JSON.parse(names) as string[]).filter(isAsked)) {
    const { speed, noise, us } = await compare(harness, earlier, row, turns);
    const isWorse = speed < 1 - Math.max(LOSS, noise);
    show(row, [speed.toFixed(3), `± ${noise.toFixed(3)}`, `${(us / 1000).toFixed(1)} ms`], isWorse);
  }
  if (isAsked('memory')) {
    const then = memoryOf(earlier);
    for (const { holder, bytesPerKey } of memoryOf(CURRENT)) {
      const before = then.find((each) => each.holder === holder)?.bytesPerKey;
      if (before === undefined || !holder.startsWith('simulated')) continue;
      const growth = bytesPerKey / before;
      const cells = [`× ${growth.toFixed(3)}`, `${bytesPerKey.toFixed(0)} bytes`];
      show(`memory of a key: ${holder}`, cells, growth > 1 + GROWTH);
    }
  }
  reportTally(rows, worse);
}
