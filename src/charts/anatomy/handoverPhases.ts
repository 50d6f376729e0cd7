/**
 * A failover by hand cut into its phases. From the end of the first to the end of the last the master's clients wait.
 *
 * | phase   | from → to                                                       |
 * |---------|-----------------------------------------------------------------|
 * | pause   | CLUSTER FAILOVER → the master takes no more writes              |
 * | offsets | → the replica has all that its master had, and asks for votes   |
 * | vote    | → won                                                           |
 * | switch  | → the old master knows, and sends its clients to the new one    |
 *
 * FAILOVER, without Cluster, begins with the pause and asks for no votes.
 *
 * Source: redis 7.0.15, cluster.c, clusterHandleManualFailover; replication.c, updateFailoverStatus.
 */
import type { Handover } from '../../protocol/Summary.ts';

export interface HandoverPhase {
  readonly name: 'pause' | 'offsets' | 'vote' | 'switch';
  /** -1 = it has not come to its end. */
  readonly tookUs: number;
}

/** Times are -1 until they are reached. */
export type HandoverSpan = readonly [name: HandoverPhase['name'], fromUs: number, toUs: number];

export function handoverSpans(handover: Handover): readonly HandoverSpan[] {
  const { how, orderedAtUs, pausedAtUs, startedAtUs, wonAtUs, releasedAtUs } = handover;
  if (how === 'plain')
    return [
      ['offsets', pausedAtUs, startedAtUs],
      ['switch', startedAtUs, releasedAtUs],
    ];
  return [
    ['pause', orderedAtUs, pausedAtUs],
    ['offsets', pausedAtUs, startedAtUs],
    ['vote', startedAtUs, wonAtUs],
    ['switch', wonAtUs, releasedAtUs],
  ];
}

export function handoverPhases(handover: Handover): readonly HandoverPhase[] {
  return handoverSpans(handover).map(([name, fromUs, toUs]) => ({
    name,
    tookUs: fromUs < 0 || toUs < 0 ? -1 : toUs - fromUs,
  }));
}

/** How long the master's clients had to wait; -1 = they still do, or never had to. */
export function waitedUs({ pausedAtUs, releasedAtUs }: Handover): number {
  return pausedAtUs < 0 || releasedAtUs < 0 ? -1 : releasedAtUs - pausedAtUs;
}
