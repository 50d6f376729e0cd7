/**
 * Everything that the headline can say, as data. Each statement becomes exactly one sentence in
 * `sentences/headline`, and `npm run sim -- --screen` has a check for each kind. A statement is about
 * the present unless its comment says otherwise.
 */
import type { Access, OutageReason } from '../../../model/protocol/Availability.ts';
import type { Hazard, LaggingReplica } from '../../../model/protocol/Hazard.ts';
import type { ExposedMaster } from '../../../model/protocol/failover/ExposedMaster.ts';
import type { Obstacle } from '../../../model/protocol/failover/Obstacle.ts';
import type { OperationView } from '../../../model/protocol/Operation.ts';
import type { ServerName } from '../../../model/protocol/servers/serverNames.ts';
import type { ActiveCause } from '../../../model/protocol/causes/ActiveCause.ts';
import type { Merger } from '../../../model/protocol/Summary.ts';
import type {
  FailoverAbort,
  FailoverPhases,
  SentinelFailover,
} from '../../../model/protocol/failover/Failover.ts';
import type { LinkFault, NodeIndex, NodeFault } from '../../../model/protocol/WorldInput.ts';
import type { WriteLossReason } from '../../../model/protocol/Writes.ts';
import type { ResyncStatement } from './latestResync.ts';
import type { LongFullSync } from './longFullSync.ts';
import type { MoveStatement, UnfinishedJob } from './moveHeadline.ts';
import type { RestartNote } from './restartNotes.ts';
import type { RolloutOutages, RolloutReport } from './rolloutReport.ts';
import type { VersionWarning } from './versionWarnings.ts';
import type { BufferEvictions, Hotspot, LoadProblem, Stall } from '../../../model/protocol/Load.ts';
import type { FailedStart } from '../../../model/protocol/terminal/LabMachine.ts';
import type { BlockedCall } from '../../../model/protocol/DeploymentSummary.ts';
import type { EarlyAssignment } from '../../../model/protocol/RecentEvents.ts';

export type Statement =
  | OutageStatement
  | WaitStatement
  | OutageExplanation
  | SplitStatement
  | OutcomeStatement
  | WritesStatement
  | ActivityStatement
  | OperationStatement
  | LabStatement
  | FailedStartStatement
  | LoadStatement
  | WarningStatement;

/** The commands that an outage affects. */
export interface Affected {
  readonly access: Access;
  /** `all` is used if the deployment has one shard, `group` for one of several outside Cluster, and `slots` if only some of a shard's slots fail. */
  readonly scope: 'all' | 'shard' | 'group' | 'slots' | 'newConnections';
  readonly shard: number;
  readonly slots: number;
  /** The instances of the clients that have this outage. Absent if all of them do. */
  readonly instances?: readonly number[];
}

/** Clients cannot use a shard. */
export type OutageStatement =
  /** The shards have not finished their startup, which is not an outage. */
  | { readonly kind: 'starting'; readonly access: Access }
  | {
      readonly kind: 'outage';
      readonly affected: Affected;
      /** `unavailable` is used if there are no simulated clients. */
      readonly effect: 'failing' | 'blocked' | 'unavailable';
      /** The length of that shard's outage, or null if the commands would fail but none is measured. */
      readonly lengthUs: number | null;
      /** The other shards that are in an outage or unavailable. */
      readonly otherShards: readonly number[];
      /** The shards whose master is down or paused. */
      readonly masterless: readonly number[];
      /** If true, no slot can be used, and at least one master replies CLUSTERDOWN. */
      readonly isClusterDown: boolean;
    };

/** No node has flagged the master yet. It has ended, is paused, or does not reply for another reason. */
type TimeoutStep = 'timeoutDown' | 'timeoutPaused' | 'timeoutSilent';

export function isTimeoutStep(step: WaitStep): step is TimeoutStep {
  return step === 'timeoutDown' || step === 'timeoutPaused' || step === 'timeoutSilent';
}

export type WaitStep =
  | TimeoutStep
  | Obstacle
  // The steps of a Cluster failover, as in `FailoverWait`.
  | 'agreement'
  | 'agreementBusy'
  | 'schedule'
  | 'delay'
  | 'votes'
  | 'votesRefused'
  // The steps of a Sentinel failover, as in `SentinelWait`.
  | 'quorum'
  | 'electing'
  | 'promoting'
  | 'wronglyDown';

/** The step at which a pending failover is waiting. Its figures are in `failover.waitingFor`. */
export interface WaitStatement {
  readonly kind: 'wait';
  readonly step: WaitStep;
  readonly failover: FailoverPhases;
  /** The failover's master. For a step without a candidate, it may list all masters at that step. */
  readonly masters: readonly NodeIndex[];
  /** Whether the outage predates the master's failure, so that the timeout's length would mislead. */
  readonly isOutageOlder?: boolean;
}

/** Why there is an outage, if no failover is pending. */
export type OutageExplanation =
  /** The reason for which `nodes` do not serve clients. `error` is the one that clients get. */
  | {
      readonly kind: 'reason';
      /** Set if the reason is `unreachable`, and an instance of the clients still reaches a node. */
      readonly isPartial?: true;
      readonly reason: OutageReason;
      readonly nodes: readonly NodeIndex[];
      readonly error: string;
    }
  /** The shard is available, but its clients have a hard-coded address. */
  | { readonly kind: 'fixedAddress' }
  /**
   * A master is down or paused, and nothing fails it over automatically. Its running replicas have
   * synced (`usable`), have not synced since they started (`unsynced`), or none can be used.
   */
  | {
      readonly kind: 'needsOperator';
      readonly master: NodeIndex;
      readonly isPaused: boolean;
      readonly replica: 'usable' | 'unsynced' | 'none';
    }
  /** `winner` has replaced `master`, but some nodes do not know it, or no client has written to it. */
  | {
      readonly kind: 'spreading';
      readonly to: 'nodes' | 'clients';
      readonly master: NodeIndex;
      readonly winner: NodeIndex;
    }
  /** No node has slots, after restarts without nodes.conf. */
  | { readonly kind: 'dissolved' }
  /** `node` restarted without nodes.conf, and some slots have no owner. A replica may still take them. */
  | { readonly kind: 'slotsLost'; readonly node: NodeIndex; readonly hasReplica: boolean };

/** Several running masters accept writes for the same keys. */
export type SplitStatement =
  | {
      readonly kind: 'splitBrain';
      /** The master with the highest epoch among the nodes or the Sentinels, or -1 if there is none. */
      readonly master: NodeIndex;
      readonly rivals: readonly NodeIndex[];
      /** Whether `master` replaced the only rival in a failover. */
      readonly isAfterFailover: boolean;
      /** The blocked failover that explains an outage, which the split brain does not. */
      readonly blocked?: WaitStatement & { readonly step: Obstacle };
    }
  /** The event that will end the split brain. */
  | (WritesAtRisk & {
      readonly kind: 'splitUntil';
      readonly until: 'heal' | 'sentinel' | 'gossip' | 'operator';
      readonly rivals: readonly NodeIndex[];
    })
  /** A network partition affects a master that has not been replaced, and its shard is available. */
  | {
      readonly kind: 'partitionedMaster';
      readonly master: NodeIndex;
      /** Present if the cut does not divide the nodes into sides. */
      readonly cut?: LinkFault;
    };

/** The outage of an incident that is over. */
export interface PastOutage {
  /** Its length, or null if none is reported. */
  readonly outageUs: number | null;
  /** The instances of the clients that had it. Absent if all of them did. */
  readonly instances?: readonly number[];
  /** Present if the outage of another shard overlapped it, and was clearly longer. */
  readonly otherShardUs?: number;
}

/** The result of the latest incident. */
export type OutcomeStatement =
  /** `winner` took over from `master`, and is a running master now. */
  | (PastOutage & {
      readonly kind: 'replaced';
      readonly master: NodeIndex;
      readonly winner: NodeIndex;
      readonly isManual: boolean;
    })
  /** The Sentinels failed over a master that had no fault. */
  | { readonly kind: 'needless'; readonly failover: SentinelFailover }
  /** `node` has been replaced and still reports itself as a master, but it rejects writes. */
  | (WritesAtRisk & { readonly kind: 'oldMasterRejects'; readonly node: NodeIndex })
  /** `node` was replaced as master, and is a running replica of `master` now. */
  | { readonly kind: 'rejoined'; readonly node: NodeIndex; readonly master: NodeIndex }
  /** `node` is a running master again, and no replica replaced it. */
  | (PastOutage & {
      readonly kind: 'returned';
      readonly node: NodeIndex;
      /** Present if the master never failed, and a Sentinel aborted a SENTINEL FAILOVER. */
      readonly abort?: FailoverAbort;
    })
  /** `node` was replaced, and is a running master without slots now. */
  | { readonly kind: 'emptied'; readonly node: NodeIndex }
  /** Every shard is available again after an outage. */
  | (PastOutage & { readonly kind: 'recovered'; readonly access: Access })
  /** Every node is running, and there is no fault of the network or of a machine. */
  | { readonly kind: 'allUp' }
  | {
      readonly kind: 'out';
      readonly nodes: readonly NodeIndex[];
      /** `node` stands for a master or for mixed roles. */
      readonly role: 'replica' | 'sentinel' | 'node';
      readonly isPaused: boolean;
    }
  /** Every shard is available. */
  | { readonly kind: 'available'; readonly shards: number }
  | { readonly kind: 'link'; readonly fault: LinkFault }
  | { readonly kind: 'clientPaused'; readonly instance: number }
  | { readonly kind: 'nodeFault'; readonly fault: NodeFault; readonly isOfOnlyMachine?: true }
  | { readonly kind: 'merged'; readonly merger: Merger };

/** The status of the acknowledged writes. */
export type WritesStatement =
  /** `count` writes were lost since `sinceUs`, and `earlier` before it. Their sum is the run's total. */
  | {
      readonly kind: 'lost';
      readonly count: number;
      readonly earlier: number;
      readonly sinceUs: number;
      /** The reason for all or for most of these writes, or null if there is no such reason. */
      readonly reason: WriteLossReason | null;
      readonly isOnlyReason: boolean;
      /** The run's total of writes at risk. */
      readonly atRisk: number;
      /** The shards of the lost writes. Absent if the deployment or the lead leaves no doubt. */
      readonly shards?: readonly number[];
    }
  /** `count` is the run's total. */
  | { readonly kind: 'atRisk'; readonly count: number; readonly shards?: readonly number[] }
  /** No write is at risk, and none was lost since `sinceUs`. `earlier` is the run's total of lost writes. */
  | {
      readonly kind: 'noLoss';
      readonly earlier: number;
      readonly sinceUs: number;
      /** The run's total, or absent if it is 0. */
      readonly evictedKeys?: number;
    };

/** The progress of creating a cluster from separate nodes. */
export interface FormingStatement {
  readonly kind: 'forming';
  readonly stage:
    | 'alone' // No two nodes know each other.
    | 'someNodes' // The largest group has `have` of `all` nodes.
    | 'noSlots' // `all` nodes are in one group, and no slot has an owner.
    | 'someSlots' // `have` of `all` slots have an owner.
    | 'allSlots' // `have` of the group's `all` nodes report cluster_state:ok.
    | 'noReplicas'; // Every shard is available, and every node is a master.
  readonly have: number;
  readonly all: number;
}

/** The containers that have not started a server. The list is not empty. */
export interface FailedStartStatement {
  readonly kind: 'failedStart';
  readonly failures: readonly FailedStart[];
}

/** What the user has built in a lab. */
export interface LabStatement {
  readonly kind: 'lab';
  readonly state:
    | 'empty' // No server has started.
    | 'stopped' // No server and no Sentinel is running.
    | 'powerOff' // The machine has no power.
    | 'onlySentinels' // The Sentinels `nodes` are the only running processes.
    | 'noMaster' // The replicas `nodes` are running, but their master is not.
    | 'masters' // `nodes` are running standalone masters without a running replica.
    | 'connecting' // `nodes` are replicas of `master`, and their link is not up.
    | 'replicas' // `nodes` are the replicas of `master`, and their link is up.
    | 'chain' // The same, but some replicate through another replica.
    | 'unmonitored' // No running Sentinel monitors `master`.
    | 'monitored' // The Sentinels `nodes` monitor `master`.
    | BlockedCall['reason'] // The one node in `nodes` cannot connect to `master`, which has any role.
    | 'straySentinels' // The Sentinels `nodes` monitor no server of the lab.
    | 'loneNode' // The only cluster node has no slots.
    | 'incomplete' // Some slots of the cluster are not served.
    | 'cluster' // The masters `nodes` serve all slots.
    | 'outsiders' // The cluster nodes `nodes` are not members of the cluster.
    | 'besideCluster' // `nodes` are running without cluster mode.
    | 'besideMaster'; // `nodes` are running, and do not replicate from `master`.
  readonly nodes: readonly NodeIndex[];
  readonly master: NodeIndex;
}

/** Work that an operator or a supervisor has started. */
export type ActivityStatement =
  | FormingStatement
  /** `node` is trying to meet an address at which there is no node. */
  | { readonly kind: 'strayMeet'; readonly node: NodeIndex; readonly address: string }
  /** `nodes` have forgotten the running member `node`, or have learned of it again through gossip. */
  | {
      readonly kind: 'forgotten' | 'relearned';
      readonly node: NodeIndex;
      readonly nodes: readonly NodeIndex[];
    }
  | MoveStatement
  | UnfinishedJob
  | ResyncStatement
  /** The progress of a rollout. */
  | { readonly kind: 'rollout'; readonly rollout: RolloutReport }
  /** The reason why a rollout is waiting: its `failedHandover`, `awaited` nodes or `stalledUs`. */
  | { readonly kind: 'rolloutWait'; readonly rollout: RolloutReport }
  /** The outages that have ended since a rollout began. */
  | { readonly kind: 'rolloutOutages'; readonly outages: RolloutOutages }
  | { readonly kind: 'restart'; readonly note: RestartNote }
  /** A full sync that is running. */
  | {
      readonly kind: 'fullSync';
      readonly sync: LongFullSync;
      /** Present if the previous sentence says why the master disconnected this replica. */
      readonly followsFailure?: true;
    };

export type OperationStatement =
  /** The running step of an operation, or how the operation ended. */
  | { readonly kind: 'operation'; readonly view: OperationView }
  /** Why an operation failed. */
  | { readonly kind: 'operationFailure'; readonly view: OperationView }
  /** The effect of an operation on the clients. `outageUs` is the longest outage that began in it. */
  | { readonly kind: 'operationClients'; readonly view: OperationView; readonly outageUs: number };

/** The effects of the workload. Only EXPLAIN uses `bufferEvictions` and `loadTotal`. */
export type LoadStatement =
  | { readonly kind: 'load'; readonly problem: LoadProblem }
  /** The behaviour of Redis that explains the problem. */
  | { readonly kind: 'loadReason'; readonly problem: LoadProblem; readonly isScaleModel: boolean }
  | { readonly kind: 'stall'; readonly stall: Stall; readonly isOver: boolean }
  | {
      readonly kind: 'hotspot';
      readonly node: NodeIndex;
      readonly hotspot: Hotspot;
      readonly percent: number;
    }
  | { readonly kind: 'bufferEvictions'; readonly evictions: BufferEvictions }
  | {
      readonly kind: 'loadTotal';
      readonly counter: 'evictedKeys' | 'staleReads' | 'droppedClients';
      readonly count: number;
    };

/** A problem that lasts until it is repaired. Only EXPLAIN uses `lag`, `earlyAssignment` and `noRollback`. */
export type WarningStatement =
  | { readonly kind: 'earlyAssignment'; readonly assignment: EarlyAssignment }
  | { readonly kind: 'cause'; readonly cause: ActiveCause; readonly isOfOldMaster?: true }
  | { readonly kind: 'hazard'; readonly hazard: Hazard }
  | { readonly kind: 'version'; readonly warning: VersionWarning }
  /** A running master in a cluster owns no slots. */
  | { readonly kind: 'slotless'; readonly node: NodeIndex }
  | { readonly kind: 'exposed'; readonly exposed: ExposedMaster }
  /** At least `count` writes are only on their master. Nothing could replace the `exposed` masters. */
  | {
      readonly kind: 'unreplicated';
      readonly count: number;
      readonly exposed: readonly NodeIndex[];
    }
  | { readonly kind: 'lag'; readonly lag: LaggingReplica }
  | { readonly kind: 'noRollback'; readonly server: ServerName };

/** The headline's main sentence and the one that supports it. */
export interface StatementPair {
  readonly lead: Statement;
  readonly support: Statement | null;
}

/** The run's total of writes at risk, with which a sentence about some nodes ends. */
export interface WritesAtRisk {
  readonly atRisk: number;
  /** Their shards, unless these are only the nodes' own. The list is empty if they are not known. */
  readonly shards?: readonly number[];
}
