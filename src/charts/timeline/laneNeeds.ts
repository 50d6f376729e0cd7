/**
 * Determines how much height each timeline row (lane) needs when not all rows fit. See
 * `layoutRows.ts`.
 */
import { ProcessState } from '../../protocol/Frame.ts';
import type { LaneNeed } from './layoutRows.ts';
import type { SpanTrack } from './SpanTrack.ts';
import {
  isSentinelLane,
  processAt,
  readRole,
  type NodeLane,
  type TimelineModel,
} from './TimelineModel.ts';

/** @param chosen the index of the selected node, or null if no node is selected */
export function laneNeeds(
  { lanes }: Pick<TimelineModel, 'lanes'>,
  atUs: number,
  chosen: number | null,
): readonly LaneNeed[] {
  const wrong = new Set(lanes.filter((lane) => isWrongAt(lane, atUs)).map(groupOf));
  return lanes.map((lane) => ({
    isNamed: lane.node === chosen || isSentinelLane(lane) || isMasterAt(lane, atUs),
    isWrong: wrong.has(groupOf(lane)),
  }));
}

/** A shard's nodes form one group, and each Sentinel is its own group. */
function groupOf(lane: NodeLane): string {
  return isSentinelLane(lane) ? `node ${lane.node}` : `shard ${lane.shard}`;
}

function isMasterAt({ role }: NodeLane, atUs: number): boolean {
  return readRole(role.values[Math.max(0, role.indexAt(atUs))] ?? 0).isMaster;
}

function isWrongAt(lane: NodeLane, atUs: number): boolean {
  const holds = (track: SpanTrack): boolean => track.indexAt(atUs) >= 0;
  const isFlagged = [lane.pfail, lane.fail, lane.sdown, lane.odown].some(holds);
  return isFlagged || processAt(lane, atUs) !== ProcessState.up;
}
