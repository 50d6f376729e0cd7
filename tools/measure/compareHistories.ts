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
  const runBoth = (...args: string[]): [string[], string[]] => [
    linesOf(earlier, HISTORY_SCRIPT, ...args),
    linesOf(CURRENT, HISTORY_SCRIPT, ...args),
  ];
  const [then, now] = runBoth(String(seeds));
  const different = now.filter((line, at) => line !== then[at]);
  const first = different[0]?.split(' ')[0];
  if (first !== undefined) {
    const [before, after] = runBoth('--seed', first);
    const at = after.findIndex((line, index) => line !== before[index]);
    console.log(`seed ${first}, line ${at + 1}\n${earlier.name}: ${before[at]}\nnow: ${after[at]}`);
  }
  reportTally(now.length, different.length);
}
