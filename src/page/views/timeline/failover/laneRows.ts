/** The timeline's rows for nodes and network faults, and the types that all rows share. */
import type { Episode, EpisodePhase } from '../../../../model/protocol/failover/Episode.ts';
import {
  nodeSpans,
  thinned,
  unionIn,
  type NodeSpan,
  type LanePeriod,
} from '../../../charts/failover/laneSpans.ts';
import type { ServiceLook } from '../../../charts/failover/serviceSpans.ts';
import { spanUs, type TimeView } from '../../../charts/time/TimeView.ts';
import type { NodeLane, TimelineModel } from '../../../charts/timeline/TimelineModel.ts';
import { formatList } from '../../../../text/i18n/translate.ts';
import type { T } from '../../shared/language/useT.ts';
import { nameAt } from '../../../../model/protocol/deployment.ts';
import type { RunSummary } from '../../../../model/protocol/Summary.ts';
import type { TraceEvent, TraceKind } from '../../../../model/protocol/Trace.ts';
import { reachabilityUnder } from '../../../../model/protocol/network/TracedNetwork.ts';
import type { TraceList } from '../../../store/trace.ts';
import type { Brief } from '../../shared/labels/serviceWords.ts';
import type { ClientSecond } from '../../../../model/protocol/ClientsSummary.ts';

/** The looks of the bars that are neither the state of a node nor the service of a shard. */
export type BarLook =
  | 'network'
  | 'fullSync'
  | 'step'
  | 'stopped'
  | 'suspected'
  | 'flagged'
  | 'delay'
  | 'election'
  | 'label'
  | 'note';

/** The looks of the symbols that mark an instant. Each has its own shape. */
export type MarkLook =
  | 'granted'
  | 'denied'
  | 'switched'
  | 'slots'
  | 'ready'
  | 'loss'
  | 'event'
  | 'cause'
  | 'chosen';

export interface LaneSpan extends LanePeriod {
  readonly look: NodeSpan['look'] | ServiceLook | BarLook | MarkLook;
  /** Alternative labels for the span, from the longest to the shortest. The first that fits is shown. */
  readonly labels: readonly string[];
  /** The name of a shard, which precedes the label if the bar has room for it. */
  readonly subject?: string;
  /** The shards whose ongoing outages the labels describe, and the preferred short label. */
  readonly ongoing?: {
    readonly shards: readonly number[];
    readonly brief: Brief;
    /** The instance of the clients whose outages they are, and whether the row's title names it. */
    readonly instance?: number;
    readonly isNamed?: true;
  };
  /** Whether the digits of the labels have been replaced. `labelsAt` returns the real ones. */
  readonly isMasked?: true;
  readonly shard?: number;
  /** The trace event that began the span. Selecting the span shows its causes. */
  readonly seq?: number;
  /** The `Severity` of an event mark. */
  readonly severity?: number;
  /** The key of the failover that the timeline frames when the span is selected. */
  readonly episode?: string;
}

export interface LanePhase extends EpisodePhase {
  readonly title: string;
  /** The key of its failover, which the timeline frames when the phase is selected. */
  readonly episode: string;
}

export interface LaneRow {
  readonly title: string;
  /** A short text beside the title. */
  readonly note?: string;
  readonly spans: readonly LaneSpan[];
  /** The phases of the shard's failovers, as a thin line above the spans. */
  readonly phases?: readonly LanePhase[];
  /** The node that the row describes. */
  readonly node?: number;
  /** The row's spans in the what-if simulation that is being shown. */
  readonly future?: readonly LaneSpan[];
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
  /** Whether the titles are short, and the labels leave the reasons for an outage to the headline. */
  readonly isBrief?: boolean;
  /** The playback position. After a rewind, it is earlier than the summary's time. */
  readonly cursorUs?: number;
  /** The results of the clients' requests in each second, oldest first. */
  readonly seconds?: readonly ClientSecond[];
}

const NODES_MAX = 6;
const NAMES_MAX = 3;
/** Periods shorter than this fraction of the rows' time range are merged. */
const GRAIN = 1 / 600;
const STOP_WORDS: Partial<Record<TraceKind, Parameters<T>[0]>> = {
  'fault.kill': 'stage.state_killed',
  'fault.powerCut': 'stage.state_powerCut',
  'node.exited': 'stage.state_exited',
  'node.crashed': 'timeline.laneCrashed',
};

export function grainOf(view: TimeView): number {
  return spanUs(view) * GRAIN;
}

export function nodeRow({ t, view, trace }: LaneFacts, lane: NodeLane): LaneRow {
  const states = thinned(nodeSpans(lane, view), grainOf(view), ({ look }) => +(look === 'down'));
  const spans = states.map((span) => {
    const what = t(`failover.span_${span.look}`);
    if (span.look === 'rejecting') return { ...span, labels: [t('failover.minority'), what] };
    const kind = trace.bySeq(span.seq)?.kind;
    const how = span.look === 'down' && kind !== undefined && STOP_WORDS[kind];
    return {
      ...span,
      labels: how ? [t('failover.because', { what, reasons: t(how) }), what] : [what],
    };
  });
  return { title: t('failover.node', { name: lane.name }), spans, node: lane.node };
}

/** Returns the rows of the failover's two nodes or, without a failover, of the most eventful nodes. */
export function nodeRows(facts: LaneFacts): readonly LaneRow[] {
  const { model, episode } = facts;
  const lanes = episode === null ? model.lanes : lanesOf(episode, model);
  const rows = lanes.map((lane) => nodeRow(facts, lane));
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

export function networkRows(facts: LaneFacts): readonly LaneRow[] {
  const { t, model, view, trace } = facts;
  const faults = model.faultSpans
    .filter(({ fault }) => typeof fault === 'number')
    .map(({ startUs, endUs, ref }) => ({ fromUs: startUs, toUs: endUs, seq: ref }));
  const spans = unionIn(faults, view).map((span): LaneSpan => {
    const cut = trace.bySeq(span.seq);
    if (cut?.kind !== 'fault.cut')
      return { ...span, look: 'network', labels: [t('failover.degraded')] };
    const isAlone =
      faults.filter(({ fromUs }) => fromUs >= span.fromUs && fromUs < span.toUs).length === 1;
    const labels = [...(isAlone ? describeCut(facts, cut) : []), t('failover.partition')];
    return { ...span, look: 'network', labels };
  });
  return spans.length === 0 ? [] : [{ title: t('failover.network'), spans }];
}

/** Names the smaller side of a partition, if it has exactly two sides. */
function describeCut({ t, summary: { nodes } }: LaneFacts, cut: TraceEvent): readonly string[] {
  const { sides } = reachabilityUnder(
    nodes.map(({ machine }) => machine),
    cut,
  );
  const [side] = sides.toSorted((a, b) => a.length - b.length);
  if (side === undefined || sides.length > 2) return [];
  const names =
    side.length > NAMES_MAX
      ? t('failover.nodes', { count: side.length })
      : joinNames(
          t,
          side.map((node) => nameAt(nodes, node)),
        );
  return [t('failover.cutOff', { names, count: side.length })];
}

/** Joins names as in `A, B and C`. */
export function joinNames(t: T, names: readonly string[]): string {
  const first = formatList(t, names.slice(0, -1));
  const last = names.at(-1) ?? '';
  return first === '' ? last : t('failover.and', { first, last });
}
