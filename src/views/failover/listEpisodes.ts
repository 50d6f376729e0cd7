/** Finds every episode of a run, in the order of time. */
import { firstWriteAtUs, outagesOf } from '../../analysis/outcome.ts';
import { automaticEpisode } from '../../charts/failover/automaticEpisode.ts';
import type { Episode } from '../../charts/failover/Episode.ts';
import { manualEpisode } from '../../charts/failover/manualEpisode.ts';
import { unmonitoredEpisodes } from '../../charts/failover/unmonitoredEpisodes.ts';
import type { NodeLane } from '../../charts/timeline/TimelineModel.ts';
import { isSentinel } from '../../protocol/deployment.ts';
import type { FailoverAnatomy, Handover, RunSummary } from '../../protocol/Summary.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';

export interface RunRecord {
  readonly summary: RunSummary;
  readonly lanes: () => readonly NodeLane[];
  readonly eventAt: (seq: number) => TraceEvent | undefined;
}

export function listEpisodes({ summary, lanes, eventAt }: RunRecord): readonly Episode[] {
  const { failovers, handovers, nowUs } = summary;
  const automatic = failovers.map((failover) => {
    const writeOkAtUs = firstWriteAtUs(failover);
    const hasClients = writeOkAtUs >= 0 || summary.clients.clients > 0;
    const lastEventUs = eventAt(failover.chain.at(-1) ?? -1)?.atUs ?? -1;
    return automaticEpisode({ ...failover, writeOkAtUs }, { hasClients, lastEventUs });
  });
  const manual = handovers
    .filter((handover) => !failovers.some((failover) => isPartOf(handover, failover)))
    .map((handover) => manualEpisode(handover, nowUs));
  const isMonitored = summary.slots !== undefined || summary.nodes.some(isSentinel);
  const unmonitored = isMonitored ? [] : unmonitoredEpisodes(lanes(), outagesOf(summary), nowUs);
  return [...automatic, ...manual, ...unmonitored].toSorted((a, b) => a.startUs - b.startUs);
}

/** CLUSTER FAILOVER FORCE or TAKEOVER can end a failover that began with a fault. */
function isPartOf({ master, orderedAtUs }: Handover, failover: FailoverAnatomy): boolean {
  const { outcome, faultAtUs, wonAtUs } = failover;
  const wasOpen = outcome === 'won' ? wonAtUs >= orderedAtUs : failover.waitingFor !== null;
  return failover.master === master && faultAtUs <= orderedAtUs && wasOpen;
}
