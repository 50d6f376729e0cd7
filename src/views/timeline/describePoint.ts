/**
 * Describes the point of the timeline under the pointer: its time, its node, that node's failure
 * flags, and the event that a marker represents.
 */
import { formatClock, formatDelta } from '../../charts/time/formatTime.ts';
import { laneAtPx } from '../../charts/timeline/layoutRows.ts';
import type { TimelineRows } from '../../charts/timeline/layoutRows.ts';
import {
  ElectionSpan,
  isSentinelLane,
  processAt,
  readRole,
  isRemovedRole,
} from '../../charts/timeline/TimelineModel.ts';
import type { NodeLane, TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import type { SpanTrack } from '../../charts/timeline/SpanTrack.ts';
import type { T } from '../../i18n/useT.ts';
import { ProcessState } from '../../protocol/Frame.ts';
import { serviceLabels } from '../labels/serviceWords.ts';
import { largePart } from './largePart.ts';
import type { RunService } from './runService.ts';

export interface PointFacts {
  readonly model: TimelineModel;
  readonly rows: TimelineRows;
  readonly atUs: number;
  readonly yPx: number;
  readonly originUs: number | null;
  readonly service: RunService | null;
  /** The description of the event under the pointer, or empty. */
  readonly eventWords: string;
}

/** Returns the tooltip's lines, starting with the time. */
export function describePoint(facts: PointFacts, t: T): string[] {
  const { model, rows, atUs, yPx, originUs } = facts;
  const clock = formatClock(atUs);
  const lines = [originUs === null ? clock : `${formatDelta(atUs - originUs)}  ·  ${clock}`];
  const lane = model.lanes[laneAtPx(rows, yPx)];
  if (lane !== undefined) lines.push(...describeLane(lane, atUs, model, t));
  lines.push(...(largePart(model)?.describe(rows, yPx, atUs, t) ?? []));
  lines.push(...describeClients(facts, t));
  if (facts.eventWords !== '') lines.push(facts.eventWords);
  return lines;
}

function describeLane(lane: NodeLane, atUs: number, model: TimelineModel, t: T): string[] {
  const sentinels = model.sentinelCount;
  const others = model.nodeCount - sentinels - 1;
  const role = lane.role.values[Math.max(0, lane.role.indexAt(atUs))] ?? 0;
  const ownWord = readRole(role).isMaster ? 'timeline.roleMaster' : 'timeline.roleReplica';
  const state = stateWord(processAt(lane, atUs), t);
  const roleWord = isSentinelLane(lane)
    ? t('stage.sentinel')
    : t(isRemovedRole(role) ? 'timeline.roleRemoved' : ownWord);
  const lines = [`${lane.name}: ${roleWord}, ${state}`];
  const pfail = countAt(lane.pfail, atUs);
  const fail = countAt(lane.fail, atUs);
  const odown = countAt(lane.odown, atUs);
  const sdown = countAt(lane.sdown, atUs) + odown;
  const step = lane.election.values[lane.election.indexAt(atUs)];
  if (isSentinelLane(lane) && step !== undefined)
    lines.push(t(step === ElectionSpan.leads ? 'timeline.laneLeads' : 'timeline.laneAsks'));
  if (lane.fullSync.indexAt(atUs) >= 0) lines.push(t('failover.fullSync'));
  if (lane.tilt.indexAt(atUs) >= 0) lines.push(t('timeline.laneTilt'));
  if (odown > 0) lines.push(t('timeline.seenOdown', { count: odown }));
  if (sdown > 0) lines.push(t('timeline.seenSdown', { count: sdown, others: sentinels }));
  if (pfail > 0) lines.push(t('timeline.seenPfail', { count: pfail, others }));
  if (fail > 0) lines.push(t('timeline.seenFail', { count: fail, others }));
  return lines;
}

function describeClients({ model, rows, atUs, yPx, service }: PointFacts, t: T): string[] {
  const inside = yPx - rows.clients.yPx;
  if (inside < 0 || inside >= rows.clients.heightPx || service?.shards === undefined) return [];
  const shard = rows.isMerged ? undefined : model.shards[Math.floor(inside / rows.stripHeightPx)];
  const { spans, track } = shard === undefined ? service.all : service.shards.of(shard.shard);
  const span = spans[track.indexAt(atUs)];
  if (span === undefined) return [];
  const [state = ''] = serviceLabels(t, span, service.judgedBy);
  if (shard === undefined) {
    const count = countAt(service.shards.failing, atUs);
    return [
      count === 0 ? state : t('timeline.failingShards', { count, total: model.shards.length }),
    ];
  }
  const key = shard.waiting.indexAt(atUs) >= 0 ? 'timeline.waitingNow' : 'timeline.shardService';
  return [t(key, { shard: shard.letter, state })];
}

function stateWord(state: number, t: T): string {
  switch (state) {
    case ProcessState.killed:
      return t('stage.state_down');
    case ProcessState.paused:
      return t('timeline.lanePaused');
    case ProcessState.powerCut:
      return t('timeline.lanePowerCut');
    case ProcessState.loading:
      return t('timeline.laneLoading');
    default:
      return t('timeline.laneUp');
  }
}

function countAt(track: SpanTrack, atUs: number): number {
  const index = track.indexAt(atUs);
  return index < 0 ? 0 : (track.values[index] ?? 0);
}
