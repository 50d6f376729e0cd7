/**
 * Infers the role of a restarted node, for which the trace has no event. A replica soon connects to
 * its master, which corrects a wrong "master". No event corrects a wrong "replica".
 */
import type { TraceEvent } from '../../protocol/Trace.ts';
import { setRole } from './membership.ts';
import { readRole, roleValue, type NodeLane, type TimelineModel } from './TimelineModel.ts';

export function inferRole(model: TimelineModel, event: TraceEvent, lane: NodeLane): void {
  const { shard, isMaster: wasMaster } = readRole(lane.ownRole);
  if (shard < 0) return;
  const hasFiles = event.facts['files'] !== 'lost';
  // Cluster and Sentinel save every change of role. Otherwise, only CONFIG REWRITE saves it.
  const isSaved = model.isCluster || model.sentinelCount > 0;
  const isMasterByDefault = model.isCluster || lane.startsAsMaster;
  const isMaster = hasFiles ? wasMaster || (!isSaved && isMasterByDefault) : isMasterByDefault;
  setRole(lane, event, roleValue(shard, isMaster));
  lane.roleInferredAt = event;
}

/** A node that connects to a master without a change of role has been a replica since its restart. */
export function correctRole(lane: NodeLane): void {
  const { shard, isMaster } = readRole(lane.ownRole);
  if (isMaster && lane.roleInferredAt !== null)
    setRole(lane, lane.roleInferredAt, roleValue(shard, false));
}
