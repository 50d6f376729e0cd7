/**
 * Converts the timeline's time series to shapes for one time range. It finds the visible part of
 * each series by binary search and merges shapes narrower than a pixel, so the cost depends on the
 * pixel width and not on the length of the run. A merged shape keeps the highest value, so that
 * even a FAIL state that lasts 200 µs stays visible when zoomed out.
 */
import type { TimeView } from '../time/TimeView.ts';
import { laneRow, visibleLanes } from './layoutRows.ts';
import type { TimelineRows } from './layoutRows.ts';
import type { MarkTrack } from './MarkTrack.ts';
import type { ServiceTracks } from './serviceTracks.ts';
import { ShapeKind } from './ShapeList.ts';
import type { ShapeList } from './ShapeList.ts';
import type { SpanTrack } from './SpanTrack.ts';
import { ElectionSpan, VoteMark } from './TimelineModel.ts';
import type { NodeLane, TimelineModel } from './TimelineModel.ts';

export interface TimelineSpace {
  readonly view: TimeView;
  readonly widthPx: number;
  /**
   * The latest time that has been simulated. Spans that are still open are drawn up to this time.
   */
  readonly headUs: number;
  readonly rows: TimelineRows;
  readonly service: ServiceTracks;
}

/**
 * The fraction of a node's timeline row that shows how other nodes see that node. The rest of the
 * row shows the node's actual state.
 */
const BELIEF_SHARE = 0.38;
/** The height of the strip that marks a full sync at the bottom of a replica's row. */
const SYNC_PX = 3;
const NARROW_PX = 1;
const MARK_HALF_PX = 4;
/**
 * Minimum distance between identical markers. Closer markers would be indistinguishable, so only
 * one is drawn.
 */
const MARK_GAP_PX = 3;

/** Refills `out` with all visible shapes. */
export function layoutTimeline(model: TimelineModel, space: TimelineSpace, out: ShapeList): void {
  out.clear();
  for (const at of visibleLanes(space.rows)) {
    const lane = model.lanes[at];
    if (lane !== undefined) layoutLane(lane, at, space, out);
  }
  layoutFaults(model, space, out);
  layoutClients(model, space, out);
}

/**
 * Returns the height of the strip at the top of a node's timeline row that shows its failure flags.
 * In the thinnest rows it is one pixel.
 */
function beliefHeightPx(laneHeightPx: number): number {
  return Math.min(laneHeightPx / 2 - 1, Math.max(4, Math.round((laneHeightPx - 2) * BELIEF_SHARE)));
}

function layoutLane(lane: NodeLane, row: number, space: TimelineSpace, out: ShapeList): void {
  const { yPx, heightPx } = laneRow(space.rows, row);
  const top = yPx + 1;
  const bottom = top + heightPx - 2;
  const split = top + beliefHeightPx(heightPx);
  const place = { space, out, row };
  addSpans(place, lane.role, () => ShapeKind.role, split, bottom);
  addSpans(place, lane.fullSync, () => ShapeKind.fullSync, bottom - SYNC_PX, bottom);
  addSpans(place, lane.process, () => ShapeKind.process, split, bottom);
  addSpans(place, lane.pfail, () => ShapeKind.pfail, top, split);
  addSpans(place, lane.sdown, () => ShapeKind.sdown, top, split);
  addSpans(place, lane.odown, () => ShapeKind.odown, top, split);
  addSpans(place, lane.fail, () => ShapeKind.fail, top, split);
  addSpans(place, lane.tilt, () => ShapeKind.tilt, split, bottom);
  addSpans(place, lane.election, electionKind, split, bottom);
  addMarks(place, lane.delays, () => ShapeKind.delayStart, split, bottom);
  addMarks(place, lane.votes, voteKind, split, bottom);
  addMarks(place, lane.arrivals, () => ShapeKind.slotsArrived, split, bottom);
  addMarks(place, lane.switches, () => ShapeKind.switched, split, bottom);
}

function layoutFaults(model: TimelineModel, space: TimelineSpace, out: ShapeList): void {
  const { yPx, heightPx } = space.rows.faults;
  const place = { space, out, row: -1 };
  model.faultSpans.forEach((span, index) => {
    const x0 = px(space, span.startUs);
    const x1 = px(space, Math.min(span.endUs, space.headUs));
    if (x1 < 0 || x0 > space.widthPx) return;
    // Draw consecutive faults at three alternating heights, so that overlapping faults can be told
    // apart.
    const y = yPx + heightPx - 3 - (index % 3) * 2;
    const fault = typeof span.fault === 'number' ? span.fault : -1;
    out.add(ShapeKind.faultSpan, -1, [x0, y, Math.max(x1, x0 + 1), y + 1], fault, span.ref);
  });
  addMarks(place, model.faults, () => ShapeKind.fault, yPx, yPx + heightPx);
}

function layoutClients(model: TimelineModel, space: TimelineSpace, out: ShapeList): void {
  const { rows, service } = space;
  const { shards } = service;
  if (rows.isMerged || shards === undefined) {
    const [y0, y1] = [rows.clients.yPx, rows.clients.yPx + rows.clients.heightPx];
    const place = { space, out, row: 0 };
    addSpans(place, service.all.track, () => ShapeKind.service, y0, y1);
    if (shards !== undefined) addSpans(place, shards.failing, () => ShapeKind.failingShare, y0, y1);
    for (const shard of model.shards) addMarks(place, shard.lost, () => ShapeKind.lost, y0, y1);
    return;
  }
  model.shards.forEach((shard, row) => {
    const y0 = rows.clients.yPx + row * rows.stripHeightPx + 1;
    const y1 = y0 + rows.stripHeightPx - 2;
    const place = { space, out, row };
    addSpans(place, shards.of(shard.shard).track, () => ShapeKind.service, y0, y1);
    addSpans(place, shard.waiting, () => ShapeKind.waiting, y0, y1);
    addMarks(place, shard.lost, () => ShapeKind.lost, y0 - 1, y1 + 1);
  });
}

interface Place {
  readonly space: TimelineSpace;
  readonly out: ShapeList;
  readonly row: number;
}

function addSpans(
  { space, out, row }: Place,
  track: SpanTrack,
  kindOf: (value: number) => number,
  y0: number,
  y1: number,
): void {
  const { view, widthPx, headUs } = space;
  let narrowEnd = Number.NEGATIVE_INFINITY;
  for (let i = track.firstEndingAfter(view.fromUs); i < track.count; i++) {
    const startUs = track.starts[i] ?? 0;
    if (startUs >= view.toUs) break;
    const value = track.values[i] ?? 0;
    const x0 = Math.max(-2, px(space, startUs));
    const x1 = Math.min(widthPx + 2, px(space, Math.min(track.ends[i] ?? 0, headUs)));
    const isNarrow = x1 - x0 < NARROW_PX;
    if (isNarrow && x0 < narrowEnd) {
      widenLast(out, value, track.refs[i] ?? -1);
      continue;
    }
    const end = isNarrow ? x0 + NARROW_PX : x1;
    if (end < x0) continue;
    out.add(kindOf(value), row, [x0, y0, end, y1], value, track.refs[i] ?? -1);
    narrowEnd = isNarrow ? end : Number.NEGATIVE_INFINITY;
  }
}

function addMarks(
  { space, out, row }: Place,
  track: MarkTrack,
  kindOf: (value: number) => number,
  y0: number,
  y1: number,
): void {
  const { view, widthPx } = space;
  const slackUs = ((view.toUs - view.fromUs) / Math.max(1, widthPx)) * MARK_HALF_PX;
  let lastX = Number.NEGATIVE_INFINITY;
  let lastKind = -1;
  for (let i = track.firstFrom(view.fromUs - slackUs); i < track.count; i++) {
    const atUs = track.times[i] ?? 0;
    if (atUs > view.toUs + slackUs) break;
    const value = track.values[i] ?? 0;
    const x = px(space, atUs);
    const kind = kindOf(value);
    if (kind === lastKind && x - lastX < MARK_GAP_PX) continue;
    out.add(kind, row, [x - MARK_HALF_PX, y0, x + MARK_HALF_PX, y1], value, track.refs[i] ?? -1);
    lastX = x;
    lastKind = kind;
  }
}

/**
 * Merges a time span into the previous shape, which falls on the same pixel. The merged shape keeps
 * the higher value.
 */
function widenLast(out: ShapeList, value: number, ref: number): void {
  const last = out.count - 1;
  if (last < 0 || value <= (out.values[last] ?? 0)) return;
  out.values[last] = value;
  out.refs[last] = ref;
}

function px(space: TimelineSpace, atUs: number): number {
  const { view, widthPx } = space;
  return ((atUs - view.fromUs) / (view.toUs - view.fromUs)) * widthPx;
}

function electionKind(value: number): number {
  if (value === ElectionSpan.leads) return ShapeKind.leads;
  return value === ElectionSpan.delay ? ShapeKind.electionDelay : ShapeKind.electionVotes;
}

function voteKind(value: number): number {
  return value === VoteMark.granted ? ShapeKind.voteGranted : ShapeKind.voteDenied;
}
