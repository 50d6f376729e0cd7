/**
 * The summary that the page gets at most ten times a second: names, shards, failovers, clients, ledger.
 * Plain objects; the fast-moving numbers live in `Frame`.
 */
import type { ProgramGroup } from './Programs.ts';
import type { ClientLibrary } from './RunSetup.ts';
import type { LinkFault, NodeFault, NodeIndex } from './WorldInput.ts';
import type { UnsafeGroup } from './Writes.ts';
import type {
  FailoverCause,
  ForeseenCause,
  ProgramCause,
  PromotionCause,
  ReignCause,
  RedirectCause,
  SyncCause,
  TrustCause,
  VoteDenial,
  WriteCause,
} from './causes/causes.table.ts';
import type { NodeKind } from './deployment.ts';
import type { StreamView } from './replication/StreamView.ts';
import type { SentinelView } from './sentinel/SentinelView.ts';
import type { FailoverBlock } from './Trace.ts';
import type { Interruption } from './Interruption.ts';
import type { OpenSlot, OperatorView } from './SlotMigration.ts';
import type { SlotOwnership } from './SlotOwnership.ts';

export interface NodeCard {
  readonly index: NodeIndex;
  readonly kind: NodeKind;
  /** `A`, `A/1`, …: the shard's letter and the initial place in it; stays with the process. */
  readonly name: string;
  /** The identity it now answers to, 40 characters; changes on a restart without files. */
  readonly id: string;
  readonly ip: string;
  readonly port: number;
  /** -1 = it is a Sentinel. */
  readonly shard: number;
}

/** A shard's colour and letter follow its initial slots; `ownerNode` is who most nodes believe owns them. */
export interface ShardCard {
  readonly index: number;
  readonly letter: string;
  readonly nodes: readonly NodeIndex[];
}

/** One failover, measured from the fault that led to it. All moments in virtual µs, -1 = not (yet) reached. */
export type FailoverAnatomy = ClusterFailover | SentinelFailover;

/** The fields of all failovers, whoever carries them out. */
interface Failover {
  readonly id: number;
  readonly master: NodeIndex;
  readonly shard: number;
  /** The master's process was killed, crashed, shut down or lost power before it was replaced. */
  readonly hasMasterEnded: boolean;
  /** An operator asked for it, by CLUSTER FAILOVER or SENTINEL FAILOVER. */
  readonly isForced: boolean;
  readonly winner: NodeIndex;
  readonly epoch: number;
  readonly outcome: 'running' | 'won' | 'noFailover' | 'returned';
  readonly faultAtUs: number;
  readonly faultKind: string;
  /** The command that kept the master from answering; empty = none did. */
  readonly command: string;
  /** From here on another node is the master, and nothing can take it back. */
  readonly wonAtUs: number;
  /** First acknowledged client write to the shard after the fault. */
  readonly writeOkAtUs: number;
  /** In a world with real clients: the first write that the new master acknowledged, to the millisecond. */
  readonly externalWriteAtUs?: number;
  readonly votes: number;
  readonly votesNeeded: number;
  /** Trace events from the fault to the end, oldest first, following cause links. */
  readonly chain: readonly number[];
}

export interface ClusterFailover extends Failover {
  readonly by: 'cluster';
  /** The cluster-node-timeout of the nodes that had to agree; the median, if they differ. */
  readonly nodeTimeoutMs: number;
  readonly firstPfailAtUs: number;
  readonly failAtUs: number;
  readonly scheduledAtUs: number;
  readonly delayMs: number;
  readonly rank: number;
  readonly startedAtUs: number;
  /** The last live node that accepts the new owner. */
  readonly spreadAtUs: number;
  readonly reports: number;
  readonly reportsNeeded: number;
  /** Masters that own slots, including the failed one. `reportsNeeded` is a majority of them. */
  readonly votingMasters: number;
  /** The reason why it is waiting now, or cannot happen; null once won. */
  readonly waitingFor: FailoverWait | null;
}

export interface SentinelFailover extends Failover {
  readonly by: 'sentinels';
  /** The Sentinels' name for the master. */
  readonly name: string;
  /** The Sentinel that leads it, or tried last; -1 = none has tried. */
  readonly leader: NodeIndex;
  /** Tries that were given up, and why the last of them was. */
  readonly aborts: number;
  readonly lastAbort: FailoverAbort | null;
  /** Settings of the Sentinel that leads, else of the first that runs. */
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  readonly parallelSyncs: number;
  /** Sentinels that found it down, and how many it took. */
  readonly agreed: number;
  readonly quorum: number;
  /** First Sentinel that finds the master down, and first that knows enough others to agree. */
  readonly sdownAtUs: number;
  readonly odownAtUs: number;
  /** The try that counts. */
  readonly startedAtUs: number;
  readonly electedAtUs: number;
  readonly chosenAtUs: number;
  /** Other replicas that were told to follow the winner, and those of them that do. */
  readonly told: number;
  readonly following: number;
  /** The leader is done with the other replicas. */
  readonly reconfiguredAtUs: number;
  /** The last Sentinel that runs sends clients to the winner. */
  readonly switchedAtUs: number;
  /** Why it was replaced though it ran, where the Sentinels alone are to blame. */
  readonly unrest: ReignCause | null;
  readonly waitingFor: SentinelWait | null;
}

/** Why a Sentinel gave up a try: `-failover-abort-…`. */
export type FailoverAbort = 'not-elected' | 'no-good-slave' | 'slave-timeout';

export interface SentinelWait {
  readonly kind:
    | 'sdown' // no Sentinel has waited down-after-milliseconds yet
    | 'odown' // too few agree so far; they ask each other once a second
    | 'votes'
    | 'choice' // of a replica, at the leader's next tick
    | 'promotion' // the order is given, and INFO has to show that it was carried out
    | 'retry' // not before `untilUs`
    | 'blocked'; // by `block`: time alone does not help
  readonly block: FailoverCause | 'none';
  /** The Sentinel that is nearest to it; -1 = none in particular. */
  readonly sentinel: NodeIndex;
  /** The replica that was chosen, and one that is out and would help if it were back; -1 = none. */
  readonly candidate: NodeIndex;
  readonly missing: NodeIndex;
  readonly have: number;
  readonly need: number;
  readonly untilUs: number;
  /** Keys of the candidate, where that matters. */
  readonly keys: number;
  /** Replicas that cannot be promoted now, with the reason for each. */
  readonly unfit: readonly UnfitReplica[];
}

export interface UnfitReplica {
  readonly node: NodeIndex;
  readonly reason: PromotionCause;
}

export interface FailoverWait {
  readonly kind:
    | 'pfail' // observers still wait for node-timeout
    | 'agreement' // too few masters report it
    | 'noMajority' // fewer live voting masters than needed: nothing can happen
    | 'apart' // a majority lives, but the network keeps every replica from it
    | 'noReplica' // nobody to promote
    | 'alone' // no other node lives: nobody notices
    | 'schedule'
    | 'delay' // until `untilUs`, and then until its next cron tick
    | 'votes'
    | 'blocked';
  /** The replica that this concerns: the nearest to being elected. -1 = none, or none in particular. */
  readonly candidate: NodeIndex;
  readonly have: number;
  readonly need: number;
  readonly block: FailoverBlock;
  readonly untilUs: number;
  /** The candidate's data: keys, and the age of what it knows, µs; -1 = it never knew anything. */
  readonly keys: number;
  readonly ageUs: number;
  /** Why it was not in sync while its master lived; null = it was. */
  readonly trouble: SyncCause | null;
  /** Why somebody refused it a vote; null = nobody did. */
  readonly denial: VoteDenial | null;
  readonly denier: NodeIndex;
}

/** A reason in force for which replicas are not in sync, masters take no writes, or something else is not as it looks. */
export interface StandingCause {
  readonly id: SyncCause | WriteCause | TrustCause | RedirectCause | ProgramCause;
  readonly stops: 'sync' | 'write' | 'trust' | 'redirect' | 'program';
  /** The nodes that it concerns; the other fields are the first one's. */
  readonly nodes: readonly NodeIndex[];
  readonly master: NodeIndex;
  /** The command that the master is busy with; empty = none. */
  readonly command: string;
  /** Good replicas, and how many are asked for; or ms that an answer takes, and that are waited for it. */
  readonly have: number;
  readonly need: number;
  /** First word of what a program is answered; empty = it is about no program. */
  readonly error: string;
  /** The Sentinels' name for the master; empty = it is about none. */
  readonly name: string;
}

/** A replica that took over because somebody said so (CLUSTER FAILOVER). Moments in µs; -1 = not reached. */
export interface Handover {
  /** `force` and `takeover` ask nothing of the master, which may be gone; `plain` is FAILOVER, without Cluster. */
  readonly how: 'default' | 'force' | 'takeover' | 'plain';
  readonly master: NodeIndex;
  readonly replica: NodeIndex;
  readonly orderedAtUs: number;
  /** The master takes no more writes. */
  readonly pausedAtUs: number;
  /** The replica has all that its master had, and asks for votes. */
  readonly startedAtUs: number;
  readonly wonAtUs: number;
  /** The old master's clients go on, elsewhere if it was replaced. */
  readonly releasedAtUs: number;
}

/** Two clusters that met, and owned the same slots: the losers' masters follow the winners', and have dropped their keys. */
export interface Merger {
  readonly atUs: number;
  readonly losers: readonly NodeIndex[];
  readonly winners: readonly NodeIndex[];
}

/** A reason for which nobody could replace masters that run, if they failed now. */
export interface ExposedMaster {
  readonly id: ForeseenCause;
  /** The other fields are the first one's. */
  readonly masters: readonly NodeIndex[];
  /** The replica that could not take over, or a Sentinel that is missing; -1 = nobody in particular. */
  readonly node: NodeIndex;
  /** The Sentinel that is nearest to a failover, and what it calls the master; -1 and empty = there is none. */
  readonly sentinel: NodeIndex;
  readonly name: string;
  /** Number of nodes that could agree or vote, and how many it takes. */
  readonly have: number;
  readonly need: number;
  /** The replica's copy; -1 = its age does not matter. */
  readonly keys: number;
  readonly ageUs: number;
}

/** Every acknowledged write is safe, at risk or lost; `engine/ledger/WriteClassifier.ts` has the definitions. */
export interface LedgerSummary {
  readonly acked: number;
  readonly safe: number;
  readonly atRisk: number;
  readonly lost: number;
  readonly staleReads: number;
  readonly lostByReason: Readonly<Record<string, number>>;
}

/** How the clients of one master that Sentinels watch come to it. */
export interface MasterPath {
  /** The Sentinels' name for it. */
  readonly name: string;
  /** The node that they connect to; -1 = they do not know it yet. */
  readonly node: NodeIndex;
  /** The Sentinel that told them; -1 = none did: the address is written down. */
  readonly toldBy: NodeIndex;
  /** They are looking for it just now. */
  readonly isSearching: boolean;
}

export interface ClientsSummary {
  readonly clients: number;
  /** The library whose conduct they show; null = clients of our own. */
  readonly library: ClientLibrary | null;
  /** They ask nobody where their master is. */
  readonly hasFixedAddress: boolean;
  /** The workload has no writes. */
  readonly isReadOnly?: boolean;
  /** The paths to each master that has clients; none = there are no clients, or no Sentinels. */
  readonly masters: readonly MasterPath[];
  /** Over the last virtual second. */
  readonly okPerSecond: number;
  readonly errorsPerSecond: number;
  readonly redirectsPerSecond: number;
  /** In that second, and in the one that has begun since. */
  readonly errorsLately: number;
  /** Since the start of the run. */
  readonly ok: number;
  readonly errors: number;
  readonly moved: number;
  readonly ask: number;
  readonly timeouts: number;
  /** Writes that were given up: their callers were told so. */
  readonly failedWrites: number;
  readonly latencyP50Us: number;
  readonly latencyP99Us: number;
  /** Per shard: 1 = its last operation succeeded, 0 = failed, -1 = none yet. */
  readonly shardOk: readonly number[];
}

export interface BusTraffic {
  /** PINGs and PONGs that the nodes have sent, each since it started. */
  readonly heartbeats: number;
  /** Of one, while all know each other and nobody is suspected. */
  readonly heartbeatBytes: number;
}

export interface RunSummary {
  readonly nowUs: number;
  readonly nodes: readonly NodeCard[];
  readonly shards: readonly ShardCard[];
  readonly faults: readonly LinkFault[];
  /** Faults that are in force on single machines. */
  readonly nodeFaults: readonly NodeFault[];
  readonly failovers: readonly FailoverAnatomy[];
  readonly causes: readonly StandingCause[];
  readonly exposed: readonly ExposedMaster[];
  /** The last fifty, oldest first. */
  readonly handovers: readonly Handover[];
  /** The last meeting of two clusters, if there was any. */
  readonly mergers: readonly Merger[];
  /** The beliefs of each running Sentinel about each master that it watches. */
  readonly sentinels: readonly SentinelView[];
  /** The streams of masters that are followed, the first forty and those that the page asks for. */
  readonly streams: readonly StreamView[];
  readonly ledger: LedgerSummary;
  /** The largest groups of lost writes, then of writes at risk. */
  readonly unsafeGroups: readonly UnsafeGroup[];
  /** Acknowledged writes that are at risk, or that their master has not passed to a replica for more than a second. */
  readonly unreplicated: number;
  readonly interruptions: readonly Interruption[];
  readonly clients: ClientsSummary;
  /** Absent outside Cluster. */
  readonly bus?: BusTraffic;
  readonly slots?: SlotOwnership;
  /** Open connections of real clients; absent in a world that has none. */
  readonly externalConnections?: number;
  /** Programs that are not simply served, the worst off first. */
  readonly programs: readonly ProgramGroup[];
  readonly operators: readonly OperatorView[];
  /** In order of number; of very many the first. */
  readonly openSlots: readonly OpenSlot[];
}
