/** The stages of automatic and manual failovers, and what an unfinished one waits for. */
import type { NodeIndex } from '../WorldInput.ts';
import type {
  FailoverCause,
  HandoverCause,
  PromotionCause,
  NeedlessFailoverCause,
  SyncCause,
  VoteDenial,
} from '../causes/causes.table.ts';
import type { ReplicaChoice } from '../sentinel/SentinelView.ts';
import type { Race } from './Race.ts';
import type { FailoverBlock } from '../Trace.ts';

/**
 * The time of each stage of one failover, starting with the fault that caused it. All times are in
 * virtual µs, or -1 if the stage has not been reached.
 */
export type FailoverPhases = ClusterFailover | SentinelFailover;

/** The fields common to Cluster and Sentinel failovers. */
interface Failover {
  readonly id: number;
  readonly master: NodeIndex;
  readonly shard: number;
  /** Whether the master was killed, crashed, shut down or lost power before it was replaced. */
  readonly hasMasterEnded: boolean;
  /** Whether an operator requested the failover with CLUSTER FAILOVER or SENTINEL FAILOVER. */
  readonly isForced: boolean;
  readonly winner: NodeIndex;
  readonly epoch: number;
  readonly outcome: 'running' | 'won' | 'noFailover' | 'returned';
  readonly faultAtUs: number;
  readonly faultKind: string;
  /** The slow command that blocked the master, or empty if there was none. */
  readonly command: string;
  /** The time at which another node irrevocably became the master. */
  readonly wonAtUs: number;
  /** First acknowledged client write to the shard after the fault. */
  readonly writeOkAtUs: number;
  /** With a write workload, the new master's first acknowledged write, or -1. */
  readonly winnerWriteAtUs?: number;
  /** With a write workload, when the new master stopped being a master. Absent if it still is one. */
  readonly winnerEndedAtUs?: number;
  /** With real clients, the new master's first acknowledged write, to the millisecond. */
  readonly externalWriteAtUs?: number;
  readonly votes: number;
  readonly votesNeeded: number;
  /** The `seq` of each trace event in the causal chain from the fault onwards, oldest first. */
  readonly chain: readonly number[];
}

/** The durations expected of a Cluster failover, from the server's rules and the node timeout. */
export interface ExpectedTimes {
  /** The range from the fault to the first PFAIL. */
  readonly detectMs: readonly [min: number, max: number];
  /** The longest time from the fault to FAIL. */
  readonly failMs: number;
  /** The range of the election delay, without waiting for cron ticks. */
  readonly delayMs: readonly [min: number, max: number];
  /** The unit of the election delay, if the server scales it with the node timeout. */
  readonly scaledUnitMs: number | null;
  /** Whether the replicas of several failed masters take turns. */
  readonly takesTurns: boolean;
}

export interface ClusterFailover extends Failover {
  readonly by: 'cluster';
  /** The median cluster-node-timeout of the nodes other than the failed master. */
  readonly nodeTimeoutMs: number;
  readonly firstPfailAtUs: number;
  readonly failAtUs: number;
  readonly scheduledAtUs: number;
  readonly delayMs: number;
  readonly rank: number;
  readonly startedAtUs: number;
  /** The time at which the last running node accepted the promoted replica as the slots' owner. */
  readonly spreadAtUs: number;
  readonly reports: number;
  readonly reportsNeeded: number;
  /** Number of masters with slots, including the failed one; `reportsNeeded` is a majority. */
  readonly votingMasters: number;
  /** Whether the master was marked FAIL without reports, because a new node took its address. */
  readonly isReplaced: boolean;
  readonly expected: ExpectedTimes;
  /** Why the failover is waiting or cannot happen. Null once it has succeeded. */
  readonly waitingFor: FailoverWait | null;
  /** Absent until a replica has scheduled an election, or has said why it cannot. */
  readonly race?: Race;
}

export interface SentinelFailover extends Failover {
  readonly by: 'sentinels';
  /** The Sentinels' name for the master. */
  readonly name: string;
  /**
   * The Sentinel that leads the failover or made the last attempt, or -1 if there has been no
   * attempt.
   */
  readonly leader: NodeIndex;
  /** The number of aborted attempts, and the reason for the last abort. */
  readonly aborts: number;
  readonly lastAbort: FailoverAbort | null;
  /** The settings of the leader Sentinel or, if there is none, of the first running Sentinel. */
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  readonly parallelSyncs: number;
  /** The number of Sentinels that marked the master as down, and the number required. */
  readonly agreed: number;
  readonly quorum: number;
  /** The times of the first SDOWN and the first ODOWN at any Sentinel. */
  readonly sdownAtUs: number;
  readonly odownAtUs: number;
  /**
   * When the failover attempt started. The times below refer to this same attempt, which may have
   * been aborted after its election.
   */
  readonly startedAtUs: number;
  readonly electedAtUs: number;
  readonly chosenAtUs: number;
  /** The replicas as the leader compared them in that attempt. Absent until it has done so. */
  readonly choice?: ReplicaChoice;
  /**
   * The number of other replicas that were sent REPLICAOF for the new master, and how many of them
   * already replicate from it.
   */
  readonly instructed: number;
  readonly following: number;
  /** The time at which the leader finished reconfiguring the other replicas. */
  readonly reconfiguredAtUs: number;
  /** The time at which the last running Sentinel began directing clients to the new master. */
  readonly switchedAtUs: number;
  /** Why the Sentinels failed over a healthy master without any fault, or null. */
  readonly needlessCause: NeedlessFailoverCause | null;
  readonly waitingFor: SentinelWait | null;
}

/** Why a Sentinel aborted a failover attempt, as in `-failover-abort-…`. */
export type FailoverAbort = 'not-elected' | 'no-good-slave' | 'slave-timeout';

export interface SentinelWait {
  readonly kind:
    | 'sdown' // Waiting for down-after-milliseconds to elapse at the first Sentinel.
    | 'odown' // Waiting for enough Sentinels to agree. They poll each other once a second.
    | 'votes'
    | 'choice' // Waiting for the leader to select a replica at its next timer tick.
    | 'promotion' // Waiting for INFO to confirm the promotion.
    | 'retry' // The next failover attempt cannot start before `untilUs`.
    | 'blocked'; // The failover is blocked for the reason in `block`, and waiting will not help.
  readonly block: FailoverCause | 'none';
  /** The Sentinel that is closest to completing the failover, or -1. */
  readonly sentinel: NodeIndex;
  /** The replica selected for promotion, or -1. */
  readonly candidate: NodeIndex;
  /** An unavailable node whose return would help the failover, or -1. */
  readonly missing: NodeIndex;
  readonly have: number;
  readonly need: number;
  /** With the block `commandRefused`, the command that the replica does not accept. */
  readonly command?: string;
  /** During `odown`, the number of Sentinels that have marked the master SDOWN. */
  readonly suspecting?: number;
  readonly untilUs: number;
  /** Number of keys on the replica selected for promotion, if relevant to the wait. */
  readonly keys: number;
  /** Replicas that cannot be promoted now, with the reason for each. */
  readonly ineligible: readonly IneligibleReplica[];
}

export interface IneligibleReplica {
  readonly node: NodeIndex;
  readonly reason: PromotionCause;
  /** The error code with which the replica answers PING, if that is the reason. */
  readonly error?: string;
}

export interface FailoverWait {
  readonly kind:
    | 'pfail' // The node timeout has not yet elapsed at the other nodes.
    | 'agreement' // Too few masters have reported the failure.
    | 'noMajority' // Too few voting masters are running, so no failover is possible.
    | 'apart' // A majority of masters is running, but no replica can reach that majority.
    | 'noReplica' // There is no replica to promote.
    | 'alone' // No other node is running to detect the failure.
    | 'schedule'
    | 'delay' // The replica starts its election at its first cron tick after `untilUs`.
    | 'votes'
    | 'blocked';
  /** The replica that is closest to being elected, or -1 if there is no specific one. */
  readonly candidate: NodeIndex;
  readonly have: number;
  readonly need: number;
  /**
   * During `agreement`, the number of voting masters that have marked the master PFAIL. It exceeds
   * `have` until their reports have reached each other.
   */
  readonly suspecting?: number;
  readonly block: FailoverBlock;
  readonly untilUs: number;
  /** The candidate's key count, and the age of its data in µs (-1 if it has never synced). */
  readonly keys: number;
  readonly ageUs: number;
  /** Why the candidate replica was out of sync before its master failed; null if it was in sync. */
  readonly syncProblem: SyncCause | null;
  /** Why a master denied the candidate its vote, or null if none did. */
  readonly denial: VoteDenial | null;
  readonly denier: NodeIndex;
  /** Set with `noReplica` if the master is running, and every running node reaches it. */
  readonly isMasterUp?: true;
}

/**
 * A manual failover (CLUSTER FAILOVER or FAILOVER). Times are in µs, or -1 if the phase has not
 * been reached.
 */
export interface ManualFailover {
  /**
   * The kind of manual failover. `force` and `takeover` do not involve the master, which may be
   * down. `plain` is the FAILOVER command, used outside Cluster.
   */
  readonly how: 'default' | 'force' | 'takeover' | 'plain';
  readonly master: NodeIndex;
  readonly replica: NodeIndex;
  readonly orderedAtUs: number;
  /** The time at which the master paused writes. */
  readonly pausedAtUs: number;
  /** The time at which the replica had caught up with its master and requested votes. */
  readonly startedAtUs: number;
  readonly wonAtUs: number;
  /**
   * The time at which the old master's clients were unpaused. If it was replaced, they continue on
   * the new master.
   */
  readonly releasedAtUs: number;
  /** When and why the failover timed out. Absent if it has not. */
  readonly timedOut?: { readonly atUs: number; readonly reason: HandoverCause };
}
