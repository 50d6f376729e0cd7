/** The rows of the failover timeline below the phases: nodes, network faults, and the requests of clients. */
import { lengthUs, outagesOf } from '../../analysis/outcome.ts';
import type { Outage } from '../../protocol/Availability.ts';
import type { Episode } from '../../charts/failover/Episode.ts';
import {
  gapsBetween,
  nodeSpans,
  unionIn,
  type NodeSpan,
  type Period,
} from '../../charts/failover/laneSpans.ts';
import { formatDuration } from '../../charts/time/formatTime.ts';
import type { TimeView } from '../../charts/time/TimeView.ts';
import type { NodeLane, TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import type { T } from '../../i18n/useT.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { TraceList } from '../../store/trace.ts';

export interface LaneSpan extends Period {
  readonly look: NodeSpan['look'] | 'served' | 'failing' | 'network';
  /** Alternative labels for the span. The longest label that fits is shown. */
  readonly labels: readonly string[];
  readonly shard?: number;
}

export interface LaneRow {
  readonly title: string;
  readonly spans: readonly LaneSpan[];
}

export interface LaneFacts {
  readonly t: T;
  readonly summary: RunSummary;
  readonly trace: TraceList;
  readonly model: TimelineModel;
  readonly view: TimeView;
  /** The failover that the timeline is showing, or null if there is none. */
  readonly episode: Episode | null;
  readonly isNarrow: boolean;
}

const NODES_MAX = 6;
/**
 * Maximum delay between the start of an outage and the trace event for the clients' first error
 * reply.
 */
const ERROR_US = 200_000;

export function nodeRows({ t, model, view, episode }: LaneFacts): readonly LaneRow[] {
  const rows = (episode === null ? model.lanes : lanesOf(episode, model)).map((lane) => ({
    title: t('failover.node', { name: lane.name }),
    spans: nodeSpans(lane, view).map((span) => ({
      ...span,
      labels: [t(`failover.span_${span.look}`)],
    })),
  }));
  const isEventful = ({ spans }: LaneRow): boolean => spans.length > 1 || spans[0]?.look === 'down';
  const shown = rows.toSorted((a, b) => Number(isEventful(b)) - Number(isEventful(a)));
  return rows.filter((row) => shown.indexOf(row) < NODES_MAX);
}

/**
 * Returns the timeline rows of the failed master and of the promoted replica. Until a replica is
 * chosen, the master's first replica is used.
 */
function lanesOf({ master, successor }: Episode, { lanes }: TimelineModel): readonly NodeLane[] {
  const own = lanes.find(({ node }) => node === master);
  const other =
    lanes.find(({ node }) => node === successor) ??
    lanes.find((lane) => lane !== own && lane.shard === own?.shard);
  return [own, other].filter((lane) => lane !== undefined);
}

export function networkRows({ t, model, view, trace }: LaneFacts): readonly LaneRow[] {
  const faults = model.faultSpans
    .filter(({ fault }) => typeof fault === 'number')
    .map(({ startUs, endUs, ref }): LaneSpan => {
      const isCut = trace.bySeq(ref)?.kind === 'fault.cut';
      const labels = [t(isCut ? 'failover.partition' : 'failover.degraded')];
      return { fromUs: startUs, toUs: endUs, look: 'network', labels };
    });
  const spans = unionIn(faults, view);
  return spans.length === 0 ? [] : [{ title: t('failover.network'), spans }];
}

/**
 * Returns the client request rows. The first is for the shard of the displayed failover, or else
 * the shard with the longest outage, and the second combines all other shards.
 */
export function requestRows(facts: LaneFacts): readonly LaneRow[] {
  const { t, summary, view, episode, isNarrow } = facts;
  if (summary.clients.clients === 0) return externalRows(facts);
  const outages = outagesOf(summary).filter(({ toUs }) => toUs > view.fromUs);
  const [longest] = outages.toSorted((a, b) => lengthUs(b) - lengthUs(a));
  const shard = summary.shards[summary.nodes[episode?.master ?? -1]?.shard ?? longest?.shard ?? -1];
  if (shard === undefined || summary.shards.length === 1)
    return [requestRow(facts, t('failover.requests'), outages, true)];
  const own = outages.filter((one) => one.shard === shard.index);
  const others = outages.filter((one) => one.shard !== shard.index);
  const { letter } = shard;
  return [
    requestRow(
      facts,
      t(isNarrow ? 'failover.toShardShort' : 'failover.toShard', { letter }),
      own,
      true,
    ),
    requestRow(facts, t(isNarrow ? 'failover.toOthersShort' : 'failover.toOthers'), others, false),
  ];
}

function requestRow(
  { t, view, trace }: LaneFacts,
  title: string,
  outages: readonly Outage[],
  hasLengths: boolean,
): LaneRow {
  const periods = outages.map((one) => ({ ...one, toUs: one.isOver ? one.toUs : Infinity }));
  const failing = unionIn(periods, view).map((outage): LaneSpan => {
    const { fromUs, toUs } = outage;
    const length = hasLengths && toUs < Infinity ? formatDuration(toUs - fromUs) : null;
    const labels =
      length === null
        ? [(hasLengths ? '' : errorOf(outage, trace)) || t('failover.failing')]
        : [t('failover.failedFor', { length }), length];
    return { fromUs, toUs, look: 'failing', labels };
  });
  const served = gapsBetween(failing, 0).map((period): LaneSpan => ({
    ...period,
    look: 'served',
    labels: [t('failover.served')],
  }));
  return { title, spans: [...failing, ...served].toSorted((a, b) => a.fromUs - b.fromUs) };
}

function errorOf({ shard, fromUs }: Outage, list: TraceList): string {
  const events = list.events.slice(list.firstIndexAt(fromUs), list.firstIndexAt(fromUs + ERROR_US));
  const first = events.find(
    ({ kind, facts }) => kind === 'client.failing' && facts['shard'] === shard,
  );
  return String(first?.facts['error'] ?? '');
}

/**
 * Returns the timeline row for the requests of real external clients. Only their acknowledged
 * writes are known. An outage is therefore shown only if the master has exited, because it then
 * certainly cannot acknowledge writes.
 */
function externalRows({ t, episode }: LaneFacts): readonly LaneRow[] {
  if (episode?.source.kind !== 'automatic') return [];
  const { faultAtUs, hasMasterEnded, externalWriteAtUs } = episode.source.failover;
  if (externalWriteAtUs === undefined) return [];
  const length = formatDuration(externalWriteAtUs - faultAtUs);
  const labels = [t('failover.noWritesFor', { length }), length];
  const gap: LaneSpan = { fromUs: faultAtUs, toUs: externalWriteAtUs, look: 'failing', labels };
  const after: LaneSpan = { fromUs: externalWriteAtUs, toUs: Infinity, look: 'served', labels: [] };
  return [{ title: t('failover.realClients'), spans: hasMasterEnded ? [gap, after] : [after] }];
}
