import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { drawRun } from '../simulation/draw/drawRun.ts';
import { FAULTED_CLUSTER } from '../simulation/filters.ts';
import { listInputs } from '../simulation/RunPlan.ts';
import { CURRENT, HISTORY_SCRIPT, linesOf } from './earlierCheckout.ts';
import type { Harness } from './Harness.ts';
import { reportTally } from './results.ts';

/**
 * Checks that random runs behave as they did at an earlier commit. It compares every trace event,
 * console reply and count of each run, and shows the first differing lines of the first seed that
 * differs.
 */
export async function compareHistories(harness: Harness, [seeds = 200]: number[]): Promise<void> {
  const earlier = harness.checkOut();
  const file = join(earlier.folder, 'runs.json');
  const plans = Array.from({ length: seeds }, (_, at) => drawRun(at + 1, [FAULTED_CLUSTER]));
  writeFileSync(
    file,
    JSON.stringify(plans.map((plan) => ({ setup: plan.setup, inputs: listInputs(plan) }))),
  );
  const runBoth = (...args: string[]): [string[], string[]] => [
    linesOf(earlier, HISTORY_SCRIPT, file, ...args),
    linesOf(CURRENT, HISTORY_SCRIPT, file, ...args),
  ];
  const [then, now] = runBoth();
  const different = now.filter((line, at) => line !== then[at]);
  const first = different[0]?.split(' ')[0];
  if (first !== undefined) {
    const [before, after] = runBoth('--seed', first);
    const at = after.findIndex((line, index) => line !== before[index]);
    console.log(`seed ${first}, line ${at + 1}\n${earlier.name}: ${before[at]}\nnow: ${after[at]}`);
  }
  reportTally(now.length, different.length);
}
