/**
 * The node timeout that determines how soon a master's failure is detected. This is the other
 * nodes' timeout, not the master's own.
 */
import type { FailoverCase } from './FailoverCase.ts';
import type { ClusterSnapshot } from './ClusterSnapshot.ts';

/**
 * The median of the other nodes' timeouts, because a majority must agree. It uses their values at
 * the time of detection, or the current values if the failure has not been detected yet.
 */
export function timeoutOfOthersMs(
  roll: ClusterSnapshot,
  { master, timeoutsMs }: Pick<FailoverCase, 'master' | 'timeoutsMs'>,
): number {
  const known = [...(timeoutsMs.size > 0 ? timeoutsMs : timeoutsNowMs(roll, master))];
  let before = known.reduce((sum, [, count]) => sum + count, 0) >> 1;
  for (const [timeoutMs, count] of known.toSorted(([a], [b]) => a - b)) {
    before -= count;
    if (before < 0) return timeoutMs;
  }
  return 0;
}

/** The number of other nodes that currently use each timeout. */
function timeoutsNowMs(
  { timeoutsMs, clusters }: ClusterSnapshot,
  master: number,
): ReadonlyMap<number, number> {
  const own = clusters[master]?.nodeTimeoutMs;
  return new Map([...timeoutsMs].map(([ms, count]) => [ms, ms === own ? count - 1 : count]));
}
