import { CURRENT } from './earlierCheckout.ts';
import type { Harness } from './Harness.ts';
import { median } from './results.ts';

const TURNS = 11;

/**
 * Compares the CPU time of a large cluster's checkpoint with an earlier commit, while idle and a
 * minute into a network partition. The two commits take turns. Node has no origin private file
 * system, so the checkpoints are kept in memory.
 */
export async function compareCheckpoints(harness: Harness, [masters = 500]: number[]) {
  const earlier = harness.checkOut();
  const workers = [earlier, CURRENT].map((checkout) =>
    harness.startWorker(checkout, 'checkpointTurns.ts', masters),
  );
  for (const phase of ['idle', 'partitioned']) {
    for (const worker of workers) await worker.work(phase);
    const costs: [number[], number[]] = [[], []];
    for (let turn = 0; turn < TURNS; turn++)
      for (const [at, worker] of workers.entries()) {
        await worker.work('play');
        costs[at]?.push(Math.round(await worker.work('checkpoint')));
      }
    const ratio = (median(costs[0]) / median(costs[1])).toFixed(1);
    const [then, now] = costs.map(
      (ms) => `${median(ms)} ms (${Math.min(...ms)}-${Math.max(...ms)})`,
    );
    console.log(`${phase}: ${ratio} times as fast; median at ${earlier.name} ${then}, now ${now}`);
  }
}
