/**
 * The run summary that the page receives at most ten times a second: nodes, shards, failovers,
 * clients and write counts. It consists of plain objects; fast-changing numbers are in `Frame`.
 */
import type { BusTraffic } from './BusTraffic.ts';
import type { ApplicationSummary } from './Application.ts';
import type { LoadSummary } from './Load.ts';
import type { ExternalClientGroup } from './ExternalClients.ts';
import type { ClientsSummary } from './ClientsSummary.ts';
import type { LinkFault, NodeFault, NodeIndex } from './WorldInput.ts';
import type { LedgerSummary, UnsafeGroup, UnsafeTimes } from './Writes.ts';
import type { ActiveCause } from './causes/ActiveCause.ts';
import type { NodeKind } from './deployment.ts';
import type { ExposedMaster } from './failover/ExposedMaster.ts';
import type { Reachability } from './network/Reachability.ts';
import type { StreamView } from './replication/StreamView.ts';
import type { SentinelView } from './sentinel/SentinelView.ts';
import type { Availability } from './Availability.ts';
import type { Formation } from './Formation.ts';
import type { HazardSummary } from './Hazard.ts';
import type { PictureData } from './PictureData.ts';
import type { LiveSettings } from './LiveSettings.ts';
import type { OperationView } from './Operation.ts';
import type { RecentEvents } from './RecentEvents.ts';
import type { OpenSlot, OperatorView, AtomicMigrationView } from './SlotMigration.ts';
import type { OperationLimits } from './OperationLimits.ts';
import type { SupervisorView } from './supervisor/SupervisorView.ts';
import type { SlotOwnership } from './SlotOwnership.ts';
import type { LabSummary } from './LabSummary.ts';
import type { ShardOwnership } from './Ownership.ts';
import type { DeploymentSummary } from './DeploymentSummary.ts';
import type { Episode } from './failover/Episode.ts';
import type { LabProgress } from './LabGoals.ts';

export interface NodeSummary {
  readonly index: NodeIndex;
  readonly kind: NodeKind;
  /**
   * The display name (`A`, `A/1`, …), made of the shard's letter and the node's initial position in
   * it, or the node's label. It never changes.
   */
  readonly name: string;
  /** The name that a label has replaced. */
  readonly setupName?: string;
  /** The current 40-character node ID. It changes after a restart with no persisted data. */
  readonly id: string;
  /** The number of the node's machine. The bridge's machines all have the same IP address. */
  readonly machine: number;
  /** The 1-based site of the node's machine, if the run has sites. */
  readonly site?: number;
  readonly ip: string;
  readonly port: number;
  /**
   * The node's original shard, which decides its place in lists and charts, or -1 for a Sentinel. It changes
   * only in a deployment that the user builds from separate servers. Outages, failovers and ownership use `presentShard`.
   */
  readonly originalShard: number;
  /** The shard of which the node is a member now. A replica joins the shard of its master. */
  readonly presentShard: number;
  /** The shard whose data the node holds, or is going to load in its next sync. */
  readonly dataShard: number;
  /**
   * `joining` and `leaving`: an operation has yet to finish adding or removing the node. `removed`:
   * the node has stopped for good, and only keeps its index. Absent for an ordinary member.
   */
  readonly membership?: 'joining' | 'leaving' | 'removed';
}

/** A shard keeps its ID, letter and colour when its master or slots change. `nodes` began in it. */
export interface ShardSummary {
  readonly index: number;
  readonly letter: string;
  readonly nodes: readonly NodeIndex[];
}

/**
 * A merge of two clusters that owned the same slots. The losing masters dropped their keys and now
 * replicate from the winning masters.
 */
export interface Merger {
  readonly atUs: number;
  readonly losers: readonly NodeIndex[];
  readonly winners: readonly NodeIndex[];
}

export interface RunSummary extends OperationLimits, HazardSummary, PictureData {
  readonly nowUs: number;
  readonly nodes: readonly NodeSummary[];
  readonly shards: readonly ShardSummary[];
  /** The network faults as they were requested. `reachability` has their effect. */
  readonly faults: readonly LinkFault[];
  readonly reachability: Reachability;
  /** The active faults on individual machines. */
  readonly nodeFaults: readonly NodeFault[];
  readonly causes: readonly ActiveCause[];
  readonly exposed: readonly ExposedMaster[];
  /** The automatic and manual failovers, and the waits for an operator, oldest first. */
  readonly episodes: readonly Episode[];
  /** The most recent merge of two clusters, if any. */
  readonly mergers: readonly Merger[];
  readonly recent: RecentEvents;
  /** Each running Sentinel's view of each master that it monitors. */
  readonly sentinels: readonly SentinelView[];
  readonly ownership: readonly ShardOwnership[];
  /** The replication streams of the first forty masters that have replicas. */
  readonly streams: readonly StreamView[];
  readonly ledger: LedgerSummary;
  /** The largest groups of lost writes, followed by the largest groups of at-risk writes. */
  readonly unsafeGroups: readonly UnsafeGroup[];
  readonly unsafeTimes: UnsafeTimes;
  /** Number of acknowledged writes that are at risk or have been unreplicated for over a second. */
  readonly unreplicated: number;
  readonly settings: LiveSettings;
  readonly availability: Availability;
  readonly clients: ClientsSummary;
  readonly load: LoadSummary;
  readonly application?: ApplicationSummary;
  /** Traffic on the cluster bus. Absent outside Cluster. */
  readonly bus?: BusTraffic;
  readonly slots?: SlotOwnership;
  /** Present in a cluster whose nodes all started separately. */
  readonly formation?: Formation;
  readonly deployment: DeploymentSummary;
  /** Present if the setup has the steps of an exercise. */
  readonly progress?: LabProgress;
  readonly lab?: LabSummary;
  /** Number of open connections of real clients. Absent in a simulation without real clients. */
  readonly externalConnections?: number;
  /** External clients that are failing, waiting or subscribed, most affected first. */
  readonly programs: readonly ExternalClientGroup[];
  /** Present if a typed command waits for a node that the clients cannot reach. */
  readonly hasUndeliveredCommand?: true;
  readonly operators: readonly OperatorView[];
  /** The recent, running and queued operations, oldest first. Absent if there are none. */
  readonly operations?: readonly OperationView[];
  /** The slots that are in migration, in ascending order. A very long list is truncated. */
  readonly openSlots: readonly OpenSlot[];
  /** The running and the recently ended atomic slot migrations. Absent if there are none. */
  readonly atomicMigrations?: readonly AtomicMigrationView[];
  /** Absent in a run that has had neither a supervisor nor a rollout. */
  readonly supervisor?: SupervisorView;
}
