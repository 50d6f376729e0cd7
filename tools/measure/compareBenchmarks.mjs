/**
 * `node tools/measure/compareBenchmarks.mjs REVISION [TURNS] [PART …]` compares the engine's speed
 * and memory use with an earlier commit.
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
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { median } from './drivePage.mjs';
import { earlierCheckout, outputOf } from './earlierCheckout.mjs';
import { startWorker } from './startWorker.mjs';
import { ROOT } from '../../scripts/run.mjs';

const WORKER = 'tools/benchmarks/benchTurns.ts';
const WORK = 'tools/benchmarks';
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

/**
 * Runs one round of a benchmark, with fresh processes for both commits.
 *
 * @param {string} then the folder of the earlier checkout
 * @param {string} row the benchmark's name
 * @param {number} turns the number of slices that each process runs
 * @returns {Promise<readonly [speed: number, again: number, us: number]>}
 */
async function compareOnce(then, row, turns) {
  const workers = [then, ROOT, then].map((checkout) => startWorker(checkout, WORKER, row));
  /** @type {number[][]} */
  const costs = [];
  for (let turn = 0; turn < WARM_UP + turns; turn++) {
    const each = [];
    for (const worker of workers) each.push(await worker.work());
    if (turn >= WARM_UP) costs.push(each);
  }
  for (const worker of workers) worker.end();
  const beside = (/** @type {number} */ at) =>
    median(costs.map((each) => Number(each[0]) / Number(each[at])));
  return [beside(1), beside(2), median(costs.map((each) => Number(each[1])))];
}

/**
 * Compares one benchmark between the two commits over all rounds.
 *
 * @param {string} then the folder of the earlier checkout
 * @param {string} row the benchmark's name
 * @param {number} turns the number of slices that each process runs, in total across all rounds
 * @returns {Promise<readonly [speed: number, noise: number, us: number]>}
 */
async function compare(then, row, turns) {
  const rounds = [];
  const count = LARGE.test(row) ? 1 : ROUNDS;
  while (rounds.length < count) rounds.push(await compareOnce(then, row, Math.ceil(turns / count)));
  return [
    median(rounds.map(([speed]) => speed)),
    median(rounds.map(([, again]) => Math.abs(again - 1))),
    median(rounds.map(([, , us]) => us)),
  ];
}

/**
 * Runs the memory benchmark in a checkout, and returns the bytes per key for each key-value store
 * that it measures.
 *
 * @param {string} checkout
 * @returns {readonly { holder: string, bytesPerKey: number }[]}
 */
function measureMemory(checkout) {
  const program = ['scripts/runNode.mjs', 'tools/bench.ts', '--json', '--only', 'memory'];
  const output = outputOf(process.execPath, program, checkout);
  return JSON.parse(output.trimEnd().split('\n').at(-1) ?? '{}').memory;
}

const [revision, turns = '200', ...parts] = process.argv.slice(2);
if (revision === undefined || !/^[1-9]\d*$/.test(turns)) {
  console.error('usage: node tools/measure/compareBenchmarks.mjs REVISION [TURNS] [PART ...]');
  process.exit(2);
}
const isAsked = (/** @type {string} */ row) =>
  parts.length === 0 ? !LARGE.test(row) : parts.some((part) => row.startsWith(part));
const { folder, remove } = earlierCheckout(revision);
cpSync(join(ROOT, WORK), join(folder, WORK), { recursive: true });
const names = outputOf(process.execPath, ['scripts/runNode.mjs', WORKER], ROOT);
outputOf(process.execPath, ['scripts/runNode.mjs', WORKER], folder);
let rows = 0;
let worse = 0;

/**
 * Prints one row of the results table, and counts it if it is a regression.
 *
 * @param {string} row
 * @param {readonly string[]} cells
 * @param {boolean} isWorse
 */
function show(row, cells, isWorse) {
  rows++;
  if (isWorse) worse++;
  const shown = cells.map((cell) => cell.padStart(10)).join(' ');
  console.log(`${row.padEnd(44)}${shown}${isWorse ? '  WORSE' : ''}`);
}

for (const row of /** @type {string[]} */ (JSON.parse(names)).filter(isAsked)) {
  const [speed, noise, us] = await compare(folder, row, Number(turns));
  const isWorse = speed < 1 - Math.max(LOSS, noise);
  show(row, [speed.toFixed(3), `± ${noise.toFixed(3)}`, `${(us / 1000).toFixed(1)} ms`], isWorse);
}
if (isAsked('memory')) {
  const then = measureMemory(folder);
  for (const { holder, bytesPerKey } of measureMemory(ROOT)) {
    const before = then.find((each) => each.holder === holder)?.bytesPerKey;
    if (before === undefined || !holder.startsWith('simulated')) continue;
    const growth = bytesPerKey / before;
    const cells = [`× ${growth.toFixed(3)}`, `${bytesPerKey.toFixed(0)} bytes`];
    show(`memory of a key: ${holder}`, cells, growth > 1 + GROWTH);
  }
}
remove();
console.log(`${rows - worse} passed, ${worse} failed`);
process.exitCode = worse === 0 ? 0 : 1;
