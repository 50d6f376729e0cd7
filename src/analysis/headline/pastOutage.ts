/** Measures the outages that have ended, for the headlines that describe a recovery. */
import type { Outage } from '../../protocol/Availability.ts';
import type { FailoverPhases, RunSummary } from '../../protocol/Summary.ts';
import { lengthUs, longestOutage, outageDuringUs, outagesDuring, outagesOf } from '../outcome.ts';

export interface PastOutage {
  /** The length of the outage, or null if there is none to report or it has not ended. */
  readonly outageUs: number | null;
  /** The time in that outage during which every slot was down (CLUSTERDOWN). */
  readonly clusterDownUs: number;
}

type Facts = Pick<RunSummary, 'availability' | 'failovers' | 'slots'>;

export function outageOfFailover(summary: Facts, failover: FailoverPhases): PastOutage {
  const outageUs = outageDuringUs(summary, failover);
  const outage = outageUs === null ? null : longestOutage(outagesDuring(summary, failover));
  return { outageUs, clusterDownUs: clusterDownUs(summary, outage) };
}

/** Returns the longest of the outages that overlap the one that ended last. */
export function lastOutage(summary: Facts): PastOutage {
  const outages = outagesOf(summary);
  const last = outages.toSorted((a, b) => a.toUs - b.toUs).at(-1);
  const outage = longestOutage(outages.filter(({ toUs }) => toUs >= (last?.fromUs ?? 0)));
  return { outageUs: outage && lengthUs(outage), clusterDownUs: clusterDownUs(summary, outage) };
}

function clusterDownUs(summary: Facts, during: Outage | null): number {
  if (during === null || summary.slots === undefined) return 0;
  const periods = outagesOf(summary)
    .filter(({ fromUs, toUs }) => fromUs < during.toUs && toUs > during.fromUs)
    .flatMap(({ phases, toUs }) =>
      phases.map((phase, at) => ({ ...phase, toUs: phases[at + 1]?.fromUs ?? toUs })),
    )
    .filter(({ reason }) => reason !== 'clientErrors' && reason !== 'slowReplies');
  if (!periods.some(({ reason }) => reason === 'clusterDown')) return 0;
  const masters = new Set(summary.slots.ranges.map(({ owner }) => owner)).size;
  const changes = periods
    .flatMap(({ fromUs, toUs }) => [[fromUs, 1] as const, [toUs, -1] as const])
    .toSorted((a, b) => a[0] - b[0]);
  let [down, sinceUs, totalUs] = [0, 0, 0];
  for (const [atUs, change] of changes) {
    if (down >= masters) totalUs += atUs - sinceUs;
    down += change;
    sinceUs = atUs;
  }
  return totalUs;
}
