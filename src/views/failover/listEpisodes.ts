/** Lists every failover of a run in chronological order, as timeline episodes. */
import { firstWriteAtUs, outagesOf } from '../../analysis/outcome.ts';
import type { Outage } from '../../protocol/Availability.ts';
import { automaticEpisode } from '../../charts/failover/automaticEpisode.ts';
import type { Episode } from '../../charts/failover/Episode.ts';
import { manualEpisode } from '../../charts/failover/manualEpisode.ts';
import { unmonitoredEpisodes } from '../../charts/failover/unmonitoredEpisodes.ts';
import type { NodeLane } from '../../charts/timeline/TimelineModel.ts';
import { isSentinel } from '../../protocol/deployment.ts';
import type { FailoverPhases, ManualFailover, RunSummary } from '../../protocol/Summary.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';

export interface RunRecord {
  readonly summary: RunSummary;
  readonly lanes: () => readonly NodeLane[];
  readonly eventAt: (seq: number) => TraceEvent | undefined;
}

export function listEpisodes({ summary, lanes, eventAt }: RunRecord): readonly Episode[] {
  const { failovers, handovers, nowUs } = summary;
  const outages = outagesOf(summary);
  const automatic = failovers.map((failover) => episodeOf(failover, { summary, eventAt }, outages));
  const manual = handovers
    .filter((handover) => !failovers.some((failover) => isPartOf(handover, failover)))
    .map(manualEpisode);
  const isMonitored = summary.slots !== undefined || summary.nodes.some(isSentinel);
  const unmonitored = isMonitored ? [] : unmonitoredEpisodes(lanes(), outages, nowUs);
  return [...automatic, ...manual, ...unmonitored].toSorted((a, b) => a.startUs - b.startUs);
}

/**
 * Converts a failover to its entry (`Episode`) on the failover timeline. The entry lasts as long as
 * the client outage, which includes any period in which the master serves reads but still rejects
 * writes.
 */
function episodeOf(
  failover: FailoverPhases,
  { summary, eventAt }: Omit<RunRecord, 'lanes'>,
  outages: readonly Outage[],
): Episode {
  const isWon = failover.outcome === 'won';
  const last = failover.chain.findLast((seq) => eventAt(seq)?.kind.startsWith('client.') === false);
  const returnedUs = eventAt(last ?? -1)?.atUs ?? -1;
  const servedUs = isWon ? firstWriteAtUs(failover) : returnedUs;
  const outage = outages.find(
    ({ shard, fromUs, toUs, isOver }) =>
      shard === failover.shard && fromUs <= servedUs && (!isOver || toUs > servedUs),
  );
  const writeOkAtUs = outage === undefined ? servedUs : outage.isOver ? outage.toUs : -1;
  const awaitsWrite =
    failover.outcome === 'returned'
      ? outage !== undefined
      : summary.clients.clients > 0 || (isWon && servedUs >= 0);
  return automaticEpisode({ ...failover, writeOkAtUs }, { awaitsWrite, returnedUs });
}

/**
 * Whether a manual failover is part of an automatic one. CLUSTER FAILOVER FORCE or TAKEOVER can
 * complete a failover that began with a fault.
 */
function isPartOf({ master, orderedAtUs }: ManualFailover, failover: FailoverPhases): boolean {
  const { outcome, faultAtUs, wonAtUs } = failover;
  const wasOpen = outcome === 'won' ? wonAtUs >= orderedAtUs : failover.waitingFor !== null;
  return failover.master === master && faultAtUs <= orderedAtUs && wasOpen;
}
