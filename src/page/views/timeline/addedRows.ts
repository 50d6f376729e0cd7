/** The rows that the Tracks menu, a selected event and a what-if simulation add to the timeline. */
import { isIn, marksIn } from '../../charts/failover/laneSpans.ts';
import { whatIfSpans } from '../../charts/failover/serviceSpans.ts';
import { isLargeCluster } from '../../charts/large/isLargeCluster.ts';
import { appendTrace } from '../../charts/timeline/appendTrace.ts';
import {
  readRole,
  type NodeLane,
  type TimelineModel,
} from '../../charts/timeline/TimelineModel.ts';
import type { TrackName } from '../../store/layout.ts';
import type { ShownFuture } from '../../store/time/future.ts';
import { TraceList } from '../../store/trace.ts';
import { fullSyncRows } from './failover/fullSyncRows.ts';
import {
  grainOf,
  nodeRow,
  type LaneFacts,
  type LaneRow,
  type LaneSpan,
} from './failover/laneRows.ts';
import { migrationRows } from './failover/migrationRows.ts';
import { listShardLanes, shardRow } from './failover/requestRows.ts';
import { serviceLabels } from '../shared/labels/serviceWords.ts';
import { emptyModel, FollowedModel } from '../shared/runData/FollowedModel.ts';
import { electionSpans, flagRows } from './nodeActivity.ts';
import type { TimelineRows } from './readTimeline.ts';
import type { RunWords } from './useRunWords.ts';
import type { RunSession } from '../../store/session/session.ts';
import { perRun } from '../../store/session/scoped.ts';

export interface Additions {
  readonly tracks: readonly TrackName[];
  readonly words: RunWords;
  /** The selected node. */
  readonly focus: number | null;
  /** The sequence number of the selected event. */
  readonly event: number | null;
  readonly future: ShownFuture | null;
}

const NAMES_MAX = 3;
const LASTING_FAULTS_MAX = 4;
const CHANGED_NODES_MAX = 4;
/** A large cluster's model has lanes for one shard, so the selected shard needs its own model. */
const selectedShardOf = perRun((session) => new FollowedModel(session));

export function withAddedRows(
  session: RunSession,
  rows: TimelineRows,
  own: LaneFacts,
  additions: Additions,
): TimelineRows {
  const { tracks, words, event, future } = additions;
  const focus = isLargeCluster(own.summary.nodes.length) ? additions.focus : null;
  const facts = {
    ...own,
    model: (focus === null ? null : selectedShardOf(session).read(focus)) ?? own.model,
  };
  const { model, summary } = facts;
  const hasNodes = tracks.includes('nodes');
  const isNew = (row: LaneRow): boolean =>
    ![...rows.nodes, ...rows.requests].some(({ title }) => title === row.title);
  const rowsOf = (
    track: TrackName,
    read: (facts: LaneFacts) => readonly LaneRow[],
  ): readonly LaneRow[] => {
    if (!tracks.includes(track)) return [];
    const found = read(facts);
    return found.length === 0 ? [emptyRow(facts, track)] : found.filter(isNew);
  };
  const rowsFor = (lanes: readonly NodeLane[]): readonly LaneRow[] =>
    lanes
      .map((lane) => nodeRow(facts, lane))
      .filter(isNew)
      .flatMap((row) => withActivity(session, facts, row, additions));
  return {
    nodes: [
      ...rows.nodes.flatMap((row) => withActivity(session, own, row, additions)),
      ...(future && !hasNodes ? rowsFor(changedLanes(model, future)) : []),
    ],
    requests: [...rows.requests, ...(future ? [whatIfRow(facts, future)] : [])],
    replicas: model.lanes
      .filter(({ role }) => role.values.subarray(0, role.count).some(isReplicaRole))
      .map(({ node }) => node),
    added: [
      ...(event === null ? [] : selectedEventRows(facts, event)),
      ...rowsOf('events', eventRows),
      ...rowsOf('fullSyncs', () => fullSyncRows(facts, true)),
      ...(summary.slots ? rowsOf('migrations', migrationRows) : []),
      ...(hasNodes || tracks.includes('events') ? faultRows(facts, words) : []),
      ...(hasNodes ? [...rowsFor(model.lanes), ...shardRows(session, facts).filter(isNew)] : []),
    ],
  };
}

/** Adds to a node's row its elections, its failure flags, the selected causes and its future. */
function withActivity(
  session: RunSession,
  facts: LaneFacts,
  row: LaneRow,
  { tracks, event, future }: Additions,
): readonly LaneRow[] {
  const lane = facts.model.lanes.find(({ node }) => node === row.node);
  if (lane === undefined) return [row];
  const hasNodes = tracks.includes('nodes');
  const spans = [
    ...row.spans,
    ...(hasNodes ? electionSpans(facts, lane) : []),
    ...(event === null ? [] : causeMarks(facts, event, lane.node)),
  ];
  return [
    { ...row, spans, ...(future && { future: futureSpans(session, facts, future, lane) }) },
    ...(hasNodes ? flagRows(facts, lane) : []),
  ];
}

/** The row is omitted when the timeline has moved on from the event and its causes. */
function selectedEventRows(facts: LaneFacts, event: number): readonly LaneRow[] {
  const spans = causeMarks(facts, event);
  const isVisible = spans.some((span) => isIn(span, facts.view));
  return isVisible ? [{ title: facts.t('timeline.selected'), spans }] : [];
}

/** Marks an event and its causes, or only those on one node. Simultaneous events share a mark. */
function causeMarks({ trace }: LaneFacts, event: number, node?: number): readonly LaneSpan[] {
  return trace
    .causesOf(event)
    .filter((one) => node === undefined || one.node === node)
    .filter(({ atUs }, at, chain) => atUs !== chain[at + 1]?.atUs)
    .map(({ atUs, seq }) => ({
      fromUs: atUs,
      toUs: atUs,
      look: seq === event ? 'chosen' : 'cause',
      labels: [],
      seq,
    }));
}

function isReplicaRole(value: number): boolean {
  const { shard, isMaster } = readRole(value);
  return shard >= 0 && !isMaster;
}

function emptyRow({ t, view }: LaneFacts, track: TrackName): LaneRow {
  const span: LaneSpan = { ...view, look: 'note', labels: [t('timeline.nothing')] };
  return { title: t(`timeline.track_${track}`), spans: [span] };
}

function eventRows({ t, model, view }: LaneFacts): readonly LaneRow[] {
  const spans = marksIn(model.events, view, grainOf(view)).map((mark): LaneSpan => ({
    ...mark,
    look: 'event',
    severity: mark.value,
    labels: [],
  }));
  return spans.length === 0 ? [] : [{ title: t('timeline.track_events'), spans }];
}

/** Returns a row that names each fault, and a row for each of the last faults of a machine or a link. */
function faultRows({ t, model, view }: LaneFacts, { faultLabel }: RunWords): readonly LaneRow[] {
  const marks = marksIn(model.faults, view, grainOf(view));
  const spans = marks.flatMap((mark, at): readonly LaneSpan[] => {
    const stepUs = Math.floor(mark.fromUs / grainOf(view)) * grainOf(view);
    const together = model.faults.refs.subarray(
      model.faults.firstFrom(stepUs),
      model.faults.firstFrom(stepUs + grainOf(view)),
    );
    const names = [...new Set(Array.from(together, faultLabel))];
    const label = (names.length > NAMES_MAX ? [...names.slice(0, NAMES_MAX), '…'] : names).join(
      ', ',
    );
    return [
      { ...mark, toUs: marks[at + 1]?.fromUs ?? Infinity, look: 'label', labels: [label] },
      { ...mark, look: 'event', labels: [label] },
    ];
  });
  const lasting = model.faultSpans
    .map(({ startUs, endUs, ref }): LaneSpan => ({
      fromUs: startUs,
      toUs: endUs,
      look: 'network',
      labels: [faultLabel(ref)],
      seq: ref,
    }))
    .filter((span) => isIn(span, view))
    .slice(-LASTING_FAULTS_MAX)
    .map((span) => ({ title: t('timeline.lastingFault'), spans: [span] }));
  return spans.length === 0 ? lasting : [{ title: t('timeline.faults'), spans }, ...lasting];
}

/** Returns a write row for each shard. In a large cluster the sites replace them. */
function shardRows(session: RunSession, facts: LaneFacts): readonly LaneRow[] {
  const { model, summary } = facts;
  if (model.shards.length < 2 || isLargeCluster(summary.nodes.length)) return [];
  // Outside Cluster, the first shard serves without being given slots.
  const initial = Math.max(session.state.setup?.shards ?? 0, summary.slots ? 0 : 1);
  return listShardLanes(facts).map((lane) =>
    shardRow(facts, lane, lane.shard < initial ? 0 : lane.firstSlotsUs),
  );
}

function whatIfRow({ t, summary }: LaneFacts, { outcome, atUs }: ShownFuture): LaneRow {
  const spans = whatIfSpans(outcome, atUs).map((span) => ({
    ...span,
    labels: serviceLabels(t, span, summary.availability.judgedBy),
  }));
  return { title: t('timeline.whatIf'), spans: [], future: startingAt(spans, atUs) };
}

/** Returns the first few nodes that suffer a fault or change their role in a what-if simulation. */
function changedLanes({ lanes }: TimelineModel, { events }: ShownFuture): readonly NodeLane[] {
  const changed = new Set(
    events.flatMap(({ kind, node }) => (/^(fault|role)\./.test(kind) ? node : [])),
  );
  return lanes.filter(({ node }) => changed.has(node)).slice(0, CHANGED_NODES_MAX);
}

const futures = new WeakMap<ShownFuture, Map<number | undefined, TimelineModel>>();

/** Returns a node's states in a what-if simulation. */
function futureSpans(
  session: RunSession,
  facts: LaneFacts,
  shown: ShownFuture,
  { node }: NodeLane,
): readonly LaneSpan[] {
  const models = futures.get(shown) ?? new Map<number | undefined, TimelineModel>();
  const key = facts.model.lanes[0]?.node;
  let model = models.get(key);
  if (model === undefined) {
    model = emptyModel(session, facts.summary, node);
    appendTrace(model, [...facts.trace.until(shown.atUs), ...shown.events]);
    futures.set(shown, models.set(key, model));
  }
  const lane = model.lanes.find((one) => one.node === node);
  if (lane === undefined) return [];
  // The page's trace does not contain the simulation's events.
  const trace = new TraceList();
  trace.append(shown.events);
  const then = { ...facts, trace, view: { fromUs: shown.atUs, toUs: shown.atUs + shown.forUs } };
  return startingAt([...nodeRow(then, lane).spans, ...electionSpans(then, lane)], shown.atUs);
}

function startingAt(spans: readonly LaneSpan[], atUs: number): readonly LaneSpan[] {
  return spans
    .filter(({ toUs }) => toUs > atUs)
    .map((span) => ({ ...span, fromUs: Math.max(atUs, span.fromUs) }));
}
