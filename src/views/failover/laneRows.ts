/** The rows of the failover timeline below the phases: nodes, network faults, and the requests of clients. */
import { longestOutage, outagesOf } from '../../analysis/outcome.ts';
import type { Episode } from '../../charts/failover/Episode.ts';
import { nodeSpans, unionIn, type NodeSpan, type Period } from '../../charts/failover/laneSpans.ts';
import { serviceSpans, type ServiceLook } from '../../charts/failover/serviceSpans.ts';
import { formatDuration } from '../../charts/time/formatTime.ts';
import type { TimeView } from '../../charts/time/TimeView.ts';
import type { NodeLane, TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import type { T } from '../../i18n/useT.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { TraceList } from '../../store/trace.ts';
import { serviceLabels, type Brief } from '../labels/serviceWords.ts';

export interface LaneSpan extends Period {
  readonly look: NodeSpan['look'] | ServiceLook | 'network' | 'fullSync';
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
/** More spans in one row would be too narrow to see. */
const SPANS_MAX = 120;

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
  const { nodes, shards } = summary;
  const longest = longestOutage(outagesOf(summary).filter(({ toUs }) => toUs > view.fromUs));
  const shard =
    shards[episode?.outage?.shard ?? nodes[episode?.master ?? -1]?.shard ?? longest?.shard ?? -1];
  // The slots belong to the new master's shard after the failover, which may be another one.
  const successor = episode?.isReplaced ? nodes[episode.successor] : undefined;
  const own = new Set([shard?.index ?? -1, successor?.shard ?? -1]);
  const others = new Set(
    [...summary.availability.startupEndUs.keys()].filter((one) => !own.has(one)),
  );
  if (shard === undefined || others.size === 0)
    return [
      requestRow(facts, t('failover.requests'), new Set(shards.keys())),
      ...externalRows(facts),
    ];
  const { letter } = shard;
  return [
    requestRow(facts, t(isNarrow ? 'failover.toShardShort' : 'failover.toShard', { letter }), own),
    requestRow(
      facts,
      t(isNarrow ? 'failover.toOthersShort' : 'failover.toOthers'),
      others,
      'reason',
    ),
    ...externalRows(facts),
  ];
}

function requestRow(
  { t, summary, view }: LaneFacts,
  title: string,
  shards: ReadonlySet<number>,
  brief: Brief = 'length',
): LaneRow {
  const spans = serviceSpans(summary, shards)
    .filter(({ fromUs, toUs }) => toUs > view.fromUs && fromUs < view.toUs)
    .slice(-SPANS_MAX)
    .map((span) => {
      const { fromUs, toUs, look } = span;
      return {
        fromUs,
        toUs,
        look,
        labels: serviceLabels(t, span, summary.availability.judgedBy, brief),
      };
    });
  return { title, spans };
}

/**
 * Returns the timeline row for the requests of real external clients. Only their acknowledged
 * writes are known, so the row shows only the time from the master's exit to the next such write.
 */
function externalRows({ t, episode }: LaneFacts): readonly LaneRow[] {
  if (episode?.source.kind !== 'automatic') return [];
  const { faultAtUs, hasMasterEnded, externalWriteAtUs } = episode.source.failover;
  if (externalWriteAtUs === undefined || !hasMasterEnded) return [];
  const length = formatDuration(externalWriteAtUs - faultAtUs);
  const labels = [t('failover.noWritesFor', { length }), length];
  const gap: LaneSpan = { fromUs: faultAtUs, toUs: externalWriteAtUs, look: 'failing', labels };
  return [{ title: t('failover.realClients'), spans: [gap] }];
}
