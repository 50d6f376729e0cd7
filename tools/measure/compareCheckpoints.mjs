/**
 * `node tools/measure/compareCheckpoints.mjs REVISION [MASTERS]` compares the CPU time of a large
 * cluster's checkpoint with an earlier commit, while idle and a minute into a network partition.
 * The two commits take turns. Node has no origin private file system, so the checkpoints are kept
 * in memory.
 */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { median } from './drivePage.mjs';
import { earlierCheckout } from './earlierCheckout.mjs';
import { startWorker } from './startWorker.mjs';
import { ROOT } from '../../scripts/run.mjs';

const WORK = 'tools/benchmarks';
const TURNS = 11;

const [revision, masters = '500'] = process.argv.slice(2);
if (revision === undefined || !/^[1-9]\d*$/.test(masters)) {
  console.error('usage: node tools/measure/compareCheckpoints.mjs REVISION [MASTERS]');
  process.exit(2);
}
const { commit, folder, remove } = earlierCheckout(revision);
cpSync(join(ROOT, WORK), join(folder, WORK), { recursive: true });
const workers = [folder, ROOT].map((checkout) =>
  startWorker(checkout, `${WORK}/checkpointTurns.ts`, masters),
);
for (const phase of ['idle', 'partitioned']) {
  for (const worker of workers) await worker.work(phase);
  /** @type {[number[], number[]]} */
  const costs = [[], []];
  for (let turn = 0; turn < TURNS; turn++)
    for (const [at, worker] of workers.entries()) {
      await worker.work('play');
      costs[at]?.push(Math.round(await worker.work('checkpoint')));
    }
  const ratio = (median(costs[0]) / median(costs[1])).toFixed(1);
  const [then, now] = costs.map((ms) => `${median(ms)} ms (${Math.min(...ms)}-${Math.max(...ms)})`);
  console.log(`${phase}: ${ratio} times as fast; median at ${commit} ${then}, now ${now}`);
}
for (const worker of workers) worker.end();
remove();
