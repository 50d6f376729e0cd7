/**
 * Splits a Cluster failover into phases, each with the duration range expected from the
 * configuration. Propagation (`spread`) runs in parallel with the last phase and does not count
 * towards the total.
 *
 * | phase  | from → to                       | expected                                                |
 * |--------|---------------------------------|---------------------------------------------------------|
 * | detect | fault → first PFAIL             | node-timeout … 1.5 × node-timeout                       |
 * | agree  | first PFAIL → FAIL              | FAIL within 2 × node-timeout of the fault               |
 * | delay  | FAIL → votes requested          | 500 … 999 ms + rank × 1000 ms + up to two 100 ms ticks  |
 * | vote   | votes requested → won           | before the attempt expires, max(2 × node-timeout, 2 s)  |
 * | write  | won → first successful write    | no bound: it depends on the clients                     |
 * | spread | won → last running node accepts | one message, or node-timeout by gossip if it is missed; |
 * |        |                                 | no bound while the old master is alive but unreachable  |
 *
 * Source: redis 7.0.15, cluster.c, clusterCron, markNodeAsFailingIfNeeded,
 * clusterHandleSlaveFailover.
 */
import type { ClusterFailover } from '../../protocol/Summary.ts';
import { firstWrite, isReachable, phase, TICK_US, type FailoverPhase } from './phase.ts';

const DELAY_MIN_US = 500_000;
const DELAY_MAX_US = 999_000;
const RANK_US = 1_000_000;

/**
 * @param hasClients whether there is a write workload, whose first successful write ends the
 *   failover
 */
export function clusterPhases(
  failover: ClusterFailover,
  nowUs: number,
  hasClients: boolean,
): readonly FailoverPhase[] {
  const { faultAtUs, firstPfailAtUs, failAtUs, startedAtUs, wonAtUs, spreadAtUs } = failover;
  const nodeTimeoutUs = failover.nodeTimeoutMs * 1_000;
  const rankUs = Math.max(0, failover.rank) * RANK_US;
  const detectedUs = firstPfailAtUs < 0 ? nodeTimeoutUs : firstPfailAtUs - faultAtUs;
  // A blocked failover does not count as over, because it can still proceed once the blocking
  // condition clears.
  const isWaiting = failover.outcome === 'noFailover' && failover.waitingFor !== null;
  const moments = { isOver: failover.outcome !== 'running' && !isWaiting, nowUs };
  // If no node can detect the failure, or no replica can start an election, treat the corresponding
  // phase as not started, however much time has passed.
  const wait = failover.waitingFor?.kind;
  const watchedAtUs = wait === 'alone' ? -1 : faultAtUs;
  const candidateFailAtUs = wait === 'noReplica' || wait === 'apart' ? -1 : failAtUs;
  return [
    phase('detect', [watchedAtUs, firstPfailAtUs], [nodeTimeoutUs, 1.5 * nodeTimeoutUs], moments),
    phase('agree', [firstPfailAtUs, failAtUs], [0, 2 * nodeTimeoutUs - detectedUs], moments),
    phase(
      'delay',
      [candidateFailAtUs, startedAtUs],
      [DELAY_MIN_US + rankUs, DELAY_MAX_US + rankUs + 2 * TICK_US],
      moments,
    ),
    phase('vote', [startedAtUs, wonAtUs], [0, Math.max(2 * nodeTimeoutUs, 2_000_000)], moments),
    ...(hasClients ? [firstWrite(failover, nowUs)] : []),
    phase('spread', [wonAtUs, spreadAtUs], [0, isReachable(failover) ? nodeTimeoutUs : Infinity], {
      nowUs,
      // A won election does not end the `spread` phase, because the other nodes still have to learn
      // about the new master.
      isOver: moments.isOver && failover.outcome !== 'won',
    }),
  ];
}

/**
 * Returns the expected range of the failover's total duration: one to two node timeouts until the
 * master is marked FAIL, plus the election delay.
 */
export function clusterExpectedUs(
  failover: ClusterFailover,
): readonly [minUs: number, maxUs: number] {
  const rankUs = Math.max(0, failover.rank) * RANK_US;
  const nodeTimeoutUs = failover.nodeTimeoutMs * 1_000;
  return [
    nodeTimeoutUs + DELAY_MIN_US + rankUs,
    2 * nodeTimeoutUs + DELAY_MAX_US + rankUs + 2 * TICK_US,
  ];
}
