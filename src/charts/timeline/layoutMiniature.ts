/**
 * Shrinks a run's timeline to a thumbnail that shows only the period with notable events and the
 * affected nodes.
 */
import { ProcessState } from '../../protocol/Frame.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import { spansIn } from '../failover/laneSpans.ts';
import { serviceSpans, type ServiceLook } from '../failover/serviceSpans.ts';
import { appendTrace } from './appendTrace.ts';
import type { MarkTrack } from './MarkTrack.ts';
import { createTimelineModel, readRole } from './TimelineModel.ts';
import type { NodeLane } from './TimelineModel.ts';
import { MINIATURE_WIDTH } from '../../protocol/Miniature.ts';
import type {
  LaneStyle,
  Miniature,
  MiniatureLane,
  MiniatureOutcome,
  MiniatureInterval,
} from '../../protocol/Miniature.ts';

const LANES_MAX = 3;
const WHOLE_RUN = { fromUs: 0, toUs: Infinity };
/**
 * The start-up period, in which nodes boot, replicas do their first sync and clients are rejected.
 */
const BOOTED_US = 4_000_000;
/** Minimum distance between markers in the thumbnail. Closer markers are merged. */
const LOSSES_APART = 80;
const ARRIVALS_APART = 15;
const SHOWN_US_MIN = 8_000_000;
const NOTABLE =
  /^(fault\.|role\.|client\.(failing|recovered)|write\.lost|slots\.owned|repl\.loaded)/;

interface Window {
  readonly fromUs: number;
  readonly toUs: number;
}

/** @param startsUnjoined whether the nodes boot as masters without slots */
export function layoutMiniature(
  summary: RunSummary,
  trace: readonly TraceEvent[],
  startsUnjoined: boolean,
  verdict: Pick<MiniatureOutcome, 'lost' | 'atRisk' | 'letter' | 'outageUs' | 'isFailing'>,
): Miniature {
  const events = trace.filter(({ atUs }) => atUs <= summary.nowUs);
  const model = createTimelineModel(summary, startsUnjoined);
  appendTrace(model, events);
  // Start each node's row at the node's first event. Otherwise, if a node exited and restarted at
  // the same instant, the timeline would treat it as a node that was added at that time.
  for (const { node, role } of model.lanes)
    role.beginAt(events.find((event) => event.node === node)?.atUs ?? 0);
  const late = events.filter(isAfterBoot);
  const service = serviceSpans(summary, new Set(summary.availability.startupEndUs.keys()));
  const withLook = (...looks: readonly ServiceLook[]): readonly Window[] =>
    service.filter(({ look }) => looks.includes(look));
  const window = windowOf(late, summary.nowUs, verdict.isFailing);
  const servedUs = withLook('served')[0]?.fromUs ?? Infinity;
  const count = (kind: string): number => late.filter((event) => event.kind === kind).length;
  return {
    lanes: chooseLanes(model.lanes, late).map((lane) => layoutLane(lane, late, window)),
    servedFrom: Number.isFinite(servedUs) ? placeOf(servedUs, window) : null,
    failing: intervalsOf(withLook('failing'), window),
    unsafe: intervalsOf(withLook('atRisk', 'lost'), window),
    disturbed: intervalsOf(
      model.faultSpans.map(({ startUs, endUs }) => ({ fromUs: startUs, toUs: endUs })),
      window,
    ),
    losses: marksOf(
      model.shards.map(({ lost }) => lost),
      window,
      LOSSES_APART,
    ),
    outcome: {
      ...verdict,
      promotions: count('role.master'),
      fullCopies: count('repl.fullresync'),
      slotsMoved: model.lanes.reduce((sum, { arrivals }) => sum + sumOf(arrivals), 0),
    },
  };
}

/**
 * Returns the period that contains the notable events, with a margin on both sides. An ongoing
 * failure is shown to the end of the run.
 */
function windowOf(events: readonly TraceEvent[], nowUs: number, isFailing: boolean): Window {
  const notable = events.filter(({ kind }) => NOTABLE.test(kind));
  const firstUs = notable[0]?.atUs ?? nowUs;
  const lastUs = notable.at(-1)?.atUs ?? nowUs;
  const marginUs = Math.max(SHOWN_US_MIN, lastUs - firstUs) / 4;
  const fromUs = Math.max(0, Math.min(BOOTED_US, firstUs - 1_000_000), firstUs - marginUs);
  const toUs = Math.max(lastUs + (isFailing ? 3 : 1) * marginUs, fromUs + SHOWN_US_MIN);
  return { fromUs, toUs: Math.max(fromUs + 1, Math.min(nowUs, toUs)) };
}

/**
 * Chooses the nodes with the most events, in timeline order. Any remaining rows are filled with
 * nodes from the most active node's shard.
 */
function chooseLanes(
  lanes: readonly NodeLane[],
  events: readonly TraceEvent[],
): readonly NodeLane[] {
  const weights = new Map<number, number>();
  for (const { node, kind } of events) {
    const weight = /^(role\.|fault\.|slots\.owned)/.test(kind)
      ? 2
      : Number(kind === 'repl.fullresync');
    weights.set(node, Math.min(4, (weights.get(node) ?? 0) + weight));
  }
  const weightOf = ({ node, shard }: NodeLane): number =>
    (weights.get(node) ?? 0) / (shard < 0 ? 2 : 1);
  const ranked = lanes.toSorted((a, b) => weightOf(b) - weightOf(a));
  const shard = ranked.find((lane) => lane.shard >= 0)?.shard;
  const chosen = ranked.filter((lane) => weightOf(lane) > 0 || lane.shard === shard);
  return lanes.filter((lane) => chosen.slice(0, LANES_MAX).includes(lane));
}

function layoutLane(lane: NodeLane, events: readonly TraceEvent[], window: Window): MiniatureLane {
  const drawn = (span: Window, look: LaneStyle, shard: number): MiniatureLane['spans'] =>
    intervalsOf([span], window).map(([from, to]) => [from, to, look, shard]);
  const roles = spansIn(lane.role, WHOLE_RUN).flatMap((span) => {
    const { shard, isMaster } = readRole(span.value);
    return drawn(span, shard < 0 ? 'watcher' : isMaster ? 'master' : 'replica', shard);
  });
  const copies = fullSyncsOf(lane.node, events).flatMap((span) =>
    drawn(span, 'copying', lane.shard),
  );
  const stops = spansIn(lane.process, WHOLE_RUN).flatMap((span) =>
    drawn(span, span.value === ProcessState.paused ? 'paused' : 'dead', lane.shard),
  );
  const spans = [...roles, ...copies, ...stops];
  return { name: lane.name, spans, arrivals: marksOf([lane.arrivals], window, ARRIVALS_APART) };
}

/** Returns a node's full sync periods, each until the data is loaded or the sync is aborted. */
function fullSyncsOf(node: number, events: readonly TraceEvent[]): readonly Window[] {
  const own = events.filter(
    (event) => event.node === node && /^repl\.(fullresync|loaded|lost|failed)/.test(event.kind),
  );
  return own.flatMap((event, at) =>
    event.kind === 'repl.fullresync'
      ? [{ fromUs: event.atUs, toUs: own[at + 1]?.atUs ?? Infinity }]
      : [],
  );
}

/** The end of the deployment's start-up, or its first fault if that comes earlier. */
export function bootEndUs(events: readonly TraceEvent[]): number {
  return Math.min(BOOTED_US, events.find(isAfterBoot)?.atUs ?? BOOTED_US);
}

function isAfterBoot({ atUs, kind }: TraceEvent): boolean {
  return atUs >= BOOTED_US || kind.startsWith('fault.');
}

/** Converts spans to thumbnail intervals, merging those that touch at this scale. */
function intervalsOf(spans: readonly Window[], window: Window): readonly MiniatureInterval[] {
  const intervals: [number, number][] = [];
  for (const { fromUs, toUs } of spans) {
    if (toUs <= window.fromUs || fromUs > window.toUs) continue;
    const from = placeOf(fromUs, window);
    const to = placeOf(toUs, window);
    const last = intervals.at(-1);
    if (last !== undefined && from <= last[1] + 4) last[1] = Math.max(last[1], to);
    else intervals.push([from, to]);
  }
  return intervals;
}

function marksOf(tracks: readonly MarkTrack[], window: Window, apart: number): readonly number[] {
  const all = tracks.flatMap(({ times, count }) => Array.from(times.subarray(0, count)));
  const marks: number[] = [];
  for (const atUs of all.toSorted((a, b) => a - b)) {
    const place = placeOf(atUs, window);
    if (atUs >= window.fromUs && place >= (marks.at(-1) ?? -apart) + apart) marks.push(place);
  }
  return marks;
}

function sumOf({ values, count }: MarkTrack): number {
  return values.subarray(0, count).reduce((sum, value) => sum + value, 0);
}

function placeOf(atUs: number, { fromUs, toUs }: Window): number {
  const share = (Math.min(toUs, Math.max(fromUs, atUs)) - fromUs) / (toUs - fromUs);
  return Math.round(share * MINIATURE_WIDTH);
}
