/** What a run's failovers cost its clients. The catalogue of metrics and `runs/outcome.ts` share these definitions. */
import type { Outage } from '../Availability.ts';
import type { RunSummary } from '../Summary.ts';
import { failoversOf } from './episodeSources.ts';
import type { FailoverPhases } from './Failover.ts';
import { lengthUs, longestOutage, outagesDuring } from './outages.ts';

type Facts = Pick<RunSummary, 'episodes' | 'availability'>;

/** The outages that had not ended before a time. */
export function outagesSince({ availability }: Facts, sinceUs: number): readonly Outage[] {
  return availability.outages.filter(({ toUs }) => toUs >= sinceUs);
}

/** The failovers that replaced a master whose process was still alive, without an operator's command. */
export function unnecessaryFailoversSince(
  summary: Facts,
  sinceUs: number,
): readonly FailoverPhases[] {
  return failoversOf(summary).filter((one) => isUnnecessary(one) && one.wonAtUs >= sinceUs);
}

/**
 * Returns the length of the longest outage that a failover's shard had during the failover. This is
 * less than `recoveryUs` if the old master kept serving its clients, as it can on the minority side
 * of a partition.
 *
 * @returns null while the outage or the failover is still going on
 */
export function outageDuringUs(summary: Facts, failover: FailoverPhases): number | null {
  const outage = outageDuring(summary, failover);
  return outage === undefined ? null : lengthUs(outage);
}

/** The outage that `outageDuringUs` measures. It is null if there was none, and undefined if it is not over. */
export function outageDuring(summary: Facts, failover: FailoverPhases): Outage | null | undefined {
  const outages = outagesDuring(
    { availability: summary.availability, failovers: failoversOf(summary) },
    failover,
  );
  if (outages.some(({ isOver }) => !isOver) || failover.outcome === 'running') return undefined;
  return longestOutage(outages);
}

/**
 * Returns the time from the fault to the next acknowledged write, or null if there has been none.
 */
export function recoveryUs({ faultAtUs, writeOkAtUs }: FailoverPhases): number | null {
  return writeOkAtUs < 0 ? null : writeOkAtUs - faultAtUs;
}

function isUnnecessary({ outcome, isForced, hasMasterEnded }: FailoverPhases): boolean {
  return outcome === 'won' && !isForced && !hasMasterEnded;
}
