/**
 * Computes the time spans for the rows below the phases on the failover timeline. These rows show
 * each node's state and the network faults, and the spans in a row never overlap.
 */
import { ProcessState } from '../../protocol/Frame.ts';
import type { TimeView } from '../time/TimeView.ts';
import type { SpanTrack } from '../timeline/SpanTrack.ts';
import { isRemovedRole, processAt, readRole, type NodeLane } from '../timeline/TimelineModel.ts';

export interface Period {
  readonly fromUs: number;
  /** Infinity if the period is ongoing. */
  readonly toUs: number;
}

export interface NodeSpan extends Period {
  readonly look: 'master' | 'replica' | 'sentinel' | 'down' | 'paused' | 'removed';
  readonly shard: number;
}

/**
 * Maximum number of spans per row. More would be too narrow to see, so only the latest are kept.
 */
const SPANS_MAX = 60;

export function nodeSpans(lane: NodeLane, view: TimeView): readonly NodeSpan[] {
  const edges = [...edgesIn(lane.role, view), ...edgesIn(lane.process, view)];
  const times = [...new Set([...edges, Infinity])].toSorted((a, b) => a - b);
  const spans: NodeSpan[] = [];
  for (const [at, fromUs] of times.slice(0, -1).entries()) {
    const toUs = times[at + 1] ?? Infinity;
    const role = lane.role.indexAt(fromUs);
    if (role < 0 || toUs <= view.fromUs || fromUs >= view.toUs) continue;
    const { shard, isMaster } = readRole(lane.role.values[role] ?? 0);
    const isRemoved = isRemovedRole(lane.role.values[role]);
    const look = isRemoved ? 'removed' : lookOf(processAt(lane, fromUs), shard, isMaster);
    const last = spans.at(-1);
    if (last?.look === look && last.shard === shard) spans[spans.length - 1] = { ...last, toUs };
    else spans.push({ fromUs, toUs, look, shard });
  }
  return spans.slice(-SPANS_MAX);
}

function edgesIn(track: SpanTrack, { fromUs, toUs }: TimeView): readonly number[] {
  const edges: number[] = [];
  for (let at = track.firstEndingAfter(fromUs); at < track.count; at++) {
    if ((track.starts[at] ?? 0) >= toUs) break;
    edges.push(track.starts[at] ?? 0, track.ends[at] ?? Infinity);
  }
  return edges;
}

function lookOf(state: number, shard: number, isMaster: boolean): NodeSpan['look'] {
  if (state === ProcessState.paused) return 'paused';
  if (state !== ProcessState.up) return 'down';
  if (shard < 0) return 'sentinel';
  return isMaster ? 'master' : 'replica';
}

/**
 * Merges the overlapping periods that fall in the visible time range. A merged period takes its
 * other fields from the first period that it contains.
 */
export function unionIn<T extends Period>(periods: readonly T[], view: TimeView): readonly T[] {
  const union: T[] = [];
  const visible = periods.filter(({ fromUs, toUs }) => toUs > view.fromUs && fromUs < view.toUs);
  for (const period of visible.toSorted((a, b) => a.fromUs - b.fromUs)) {
    const last = union.at(-1);
    if (last === undefined || last.toUs < period.fromUs) union.push(period);
    else union[union.length - 1] = { ...last, toUs: Math.max(last.toUs, period.toUs) };
  }
  return union.slice(-SPANS_MAX);
}
