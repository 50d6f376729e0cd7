/**
 * The engine's interface for the code that runs simulations (`src/playback/host`): a set of functions that
 * operate on an opaque simulation state.
 *
 * `engineApi.ts` implements it from `engine/index.ts`; the time travel tests use a minimal stub.
 */
import type { ProgramCoverage } from '../../model/protocol/ProgramSteps.ts';
import type { RejectedLogin } from './observers/failover/rejectedLogins.ts';
import type { RunningScript } from '../../model/protocol/ScriptView.ts';
import type { MissingRename } from './setup/missingRenames.ts';
import type { FlatState } from '../../model/base/flatState.ts';
import type { CopyArray } from '../../model/base/stateCopy.ts';
import type { Result } from '../../model/base/Result.ts';
import type { SetupObstacle } from '../../model/protocol/SetupObstacle.ts';
import type { ConsoleState } from '../../model/protocol/ConsoleState.ts';
import type { FrameClock } from '../../model/protocol/Frame.ts';
import type { Availability } from '../../model/protocol/Availability.ts';
import type { EngineFailure, Recording, ServiceStatus } from './index.ts';
import type { CommandHelp } from '../../model/protocol/CommandHelp.ts';
import type { InspectAnswer, InspectTopic, SlotAnswer } from '../../model/protocol/Inspection.ts';
import type { ConsoleReply, DryRunResult, RequestError } from '../../model/protocol/messages.ts';
import type { ViewSubscription } from '../../model/protocol/ViewSubscription.ts';
import type { CaptureQuery } from '../../model/protocol/Capture.ts';
import type { MomentScene } from '../../model/protocol/moments/MomentScene.ts';
import type { ServedAgain } from '../../model/protocol/moments/ServedAgain.ts';
import type { Marks } from '../../model/protocol/Marks.ts';
import type { TypedNode, TypedCommand, TypedWriteStatus } from '../../model/protocol/TypedData.ts';
import type { DurabilityView } from '../../model/protocol/DurabilityView.ts';
import type { CatchUpView } from '../../model/protocol/replication/CatchUpView.ts';
import type { MigrationView } from '../../model/protocol/MigrationView.ts';
import type { NodeData } from '../../model/protocol/NodeData.ts';
import type { RunOutcome } from '../../model/protocol/RunOutcome.ts';
import type { LabPlacement } from '../../model/protocol/ResilienceReport.ts';
import type { RunSetup, ProcessSetup } from '../../model/protocol/RunSetup.ts';
import type { RecoverySummary } from '../../model/protocol/RecoverySummary.ts';
import type { RunSummary } from '../../model/protocol/Summary.ts';
import type { EarlierWrites, LedgerSummary } from '../../model/protocol/Writes.ts';
import type {
  SupervisorActivity,
  SupervisorView,
} from '../../model/protocol/supervisor/SupervisorView.ts';
import type { VersionSummary } from '../../model/protocol/servers/VersionSummary.ts';
import type { TraceEvent } from '../../model/protocol/Trace.ts';
import type { TracePast } from '../../model/protocol/TracePast.ts';
import type { ConsoleCommand, NodeIndex, WorldInput } from '../../model/protocol/WorldInput.ts';
import type { DirectiveValidator, DirectiveVerdict } from '../../model/protocol/Directives.ts';
import type { ServerName } from '../../model/protocol/servers/serverNames.ts';
import type { SettingsView } from '../../model/protocol/SettingsView.ts';
import type { WorkloadData } from '../../model/protocol/LoadRemedy.ts';
import type {
  Completion,
  ListedFile,
  TerminalView,
} from '../../model/protocol/terminal/TerminalView.ts';
import type { KeyPage, KeyQuery } from '../../model/protocol/KeyPage.ts';
import type {
  DistributionQuery,
  SlotDistribution,
  SlotReport,
  SlotSubject,
} from '../../model/protocol/SlotReport.ts';
import type { OwnedSlotRange } from '../../model/protocol/SlotOwnership.ts';
import type { TerminalCommands } from './clients/terminalRuntime.ts';
import type { BusSent } from '../../model/protocol/BusTraffic.ts';
import type { InfoCommand } from '../../model/protocol/Measuring.ts';
import type { GossipView } from '../../model/protocol/Gossip.ts';
import type { ClientSecond } from '../../model/protocol/ClientsSummary.ts';

/** The fields of the simulation state that code outside the engine may read. */
export interface EngineWorld {
  readonly nowUs: number;
  /** Sequence number of the next trace event. */
  readonly traceSeq: number;
  /** Sequence number of the next console reply. */
  readonly replySeq: number;
}

/**
 * Receives a simulation's events. It is not part of the simulation state, and copies of the
 * simulation share it.
 */
export interface HistorySink {
  events: TraceEvent[];
  isOn: boolean;
  /**
   * Replies to console commands. Each has a sequence number, so that a reply that is produced again
   * during a replay can be recognized as a duplicate.
   */
  replies: NumberedReply[];
  /** Called after the shell has run, for each terminal that then waits for its user. */
  onPrompt?: (terminal: number) => void;
  /** Called when the clients of a shard succeed again. */
  onServed?: (served: ServedAgain) => void;
}

export interface NumberedReply {
  readonly seq: number;
  readonly atUs: number;
  readonly reply: ConsoleReply;
}

export interface Weight {
  readonly bytes: number;
  /** The size of a flattened copy without its typed arrays, if it differs from `bytes`. */
  readonly flatBytes?: number;
  /**
   * The simulated files that copies of the simulation may share, each with its size in bytes. A
   * shared file must be counted only once in a memory estimate.
   */
  readonly files: ReadonlyMap<unknown, number>;
}

export type { RejectedLogin };

export interface Engine {
  /**
   * The engine version (`ENGINE_VERSION`). Saved runs store it, to identify the version of the
   * simulated behaviour that produced them.
   */
  readonly version: number;
  createWorld(setup: RunSetup, sink: HistorySink): EngineWorld;
  /**
   * Handles events up to and including `untilUs`, and returns how many it handled. A result below
   * `maxEvents` means that `untilUs` was reached.
   */
  runEvents(world: EngineWorld, untilUs: number, maxEvents: number): number;
  recordMessages(world: EngineWorld, query: CaptureQuery): Recording;
  /**
   * Identifies the process that failed when `runEvents` or `giveInput` threw an exception and left
   * the state inconsistent. Returns null if no simulated process is responsible; the caller must
   * then end the run.
   */
  failureIn(world: EngineWorld, thrown: unknown): EngineFailure | null;
  /** Applies an input. A rejected input changes nothing. */
  giveInput(world: EngineWorld, input: WorldInput): Result<null, RequestError>;
  /** @param sink receives the copy's events; defaults to the original's sink */
  copyWorld(world: EngineWorld, sink?: HistorySink): EngineWorld;
  /** Copies the state into a compact form, which `unflattenState` turns into a simulation again. */
  flattenWorld(world: EngineWorld, copyArray: CopyArray): FlatState;
  /**
   * Reduces the memory use of stored checkpoints (earlier copies of the simulation state).
   * `present` is the reference state, and `past` lists the checkpoints before it, latest first.
   */
  packPast(past: Iterable<EngineWorld>, present: EngineWorld): void;
  hashWorld(world: EngineWorld): string;
  /**
   * Only for what-if simulations. Each script that is running now gets this many more interpreter
   * steps. After them it keeps its server busy until it is killed, but is no longer executed.
   */
  limitRunningScripts(world: EngineWorld, steps: number): void;
  readonly observers: Observers;
}

/** Read-only queries on the simulation state. */
export interface Observers {
  /**
   * Whether the most recent event delivered a message between nodes or ran a server's cron,
   * depending on `by`.
   */
  wasStep(world: EngineWorld, by: 'message' | 'tick'): boolean;
  /** Arrival time of the next node-to-node message, or Infinity if none is in flight. */
  nextArrivalUs(world: EngineWorld): number;
  /**
   * Fills a frame, the binary data from which the UI draws the current state. `take` must return a
   * buffer of at least the requested size.
   */
  fillFrame(
    world: EngineWorld,
    wants: ViewSubscription,
    clock: FrameClock,
    take: (byteLength: number) => ArrayBuffer,
  ): ArrayBuffer;
  /** Metrics of the workload's clients for the last full second. */
  clientSecond(world: EngineWorld): ClientSecond;
  /**
   * Builds the `RunSummary`, the overview of the simulation's state that the UI displays. `trace`
   * holds all retained trace events of the current timeline; if it is an array, it is assumed to
   * end at the current time.
   */
  summarize(world: EngineWorld, trace: TracePast | readonly TraceEvent[]): RunSummary;
  /**
   * A compact description of the run's outcome. A shareable URL stores it, so that a replay of the
   * run can be compared with the original.
   */
  outcome(world: EngineWorld): RunOutcome;
  /** The number of nodes, which are indexed from 0. More may join later. */
  nodeCount(world: EngineWorld): number;
  inspectNode(world: EngineWorld, node: NodeIndex, topic: InspectTopic): InspectAnswer;
  inspectSlot(world: EngineWorld, key: string, seenBy: NodeIndex): SlotAnswer;
  listKeys(world: EngineWorld, query: KeyQuery): KeyPage | null;
  reportSlot(world: EngineWorld, subject: SlotSubject): SlotReport;
  slotDistribution(world: EngineWorld, query: DistributionQuery): SlotDistribution;
  keyColumns(world: EngineWorld, owners: readonly OwnedSlotRange[]): readonly number[];
  settingsView(world: EngineWorld): SettingsView;
  /** A setup that starts with the present topology and settings, or null if there is no master. */
  builtSetup(world: EngineWorld): RunSetup | null;
  builtDeployment(world: EngineWorld): Result<RunSetup, SetupObstacle>;
  workloadData(world: EngineWorld, keysMax: number): WorkloadData;
  /** The initial configuration of every node by index, including added and removed nodes. */
  processSetups(world: EngineWorld): readonly ProcessSetup[];
  /** Where each node of a lab runs, or null for a run that is not a lab. */
  listPlacements(world: EngineWorld): readonly LabPlacement[] | null;
  /**
   * Reports the result of a dry run of an operator tool such as `redis-cli --cluster`, and the
   * current owners of the slots in `slots`.
   */
  dryRunOutcome(
    world: EngineWorld,
    console: number,
    slots: readonly number[],
  ): Omit<DryRunResult, 'text' | 'lastsUs' | 'isOver'>;
  /** The values behind the picture's piles, rings and meters. */
  marks(
    world: EngineWorld,
    past: TracePast,
    wants: Pick<ViewSubscription, 'writesOf' | 'alsoWritesOf' | 'followedWrite' | 'subjects'>,
    summary?: RunSummary,
  ): Marks;
  /** Describes the data of each node or, in a large run, of the nodes in the shards of `nodes`. */
  nodeData(world: EngineWorld, ...nodes: readonly NodeIndex[]): readonly NodeData[];
  /** Describes the replicas in the shard of `node`, or in all shards if it is -1. */
  catchUpView(world: EngineWorld, past: TracePast, node: NodeIndex): CatchUpView;
  /** Reports which nodes know each other and, unless `node` is -1, what that node knows. */
  gossipView(world: EngineWorld, node: NodeIndex): GossipView;
  /** Describes the migration of a slot or, for -1, the latest one. Returns null if there is none. */
  migrationView(world: EngineWorld, past: TracePast, slot: number): MigrationView | null;
  durabilityView(world: EngineWorld, node: NodeIndex): DurabilityView | null;
  /** Finds the keys that the given console commands name, on each node. */
  typedKeys(
    world: EngineWorld,
    commands: readonly (readonly string[])[],
    readsFiles: boolean,
  ): readonly TypedNode[];
  typedWrites(world: EngineWorld): readonly TypedWriteStatus[];
  firstKeyOf(argv: readonly string[]): TypedCommand['target'];
  redactCommand(world: EngineWorld, command: TypedCommand): TypedCommand;
  momentScene(world: EngineWorld): MomentScene;
  availability(world: EngineWorld): Availability;
  /** Whether the run has had so many outages that it may soon drop the shortest. */
  mayDropOutages(world: EngineWorld): boolean;
  /** The number of slots whose outages are attributed to a shard. */
  slotCountOf(world: EngineWorld, shard: number): number;
  sentinelViews(world: EngineWorld): RunSummary['sentinels'];
  missingRenames(world: EngineWorld): readonly MissingRename[];
  rejectedLogins(world: EngineWorld): readonly RejectedLogin[];
  runningScripts(world: EngineWorld): readonly RunningScript[];
  countWrites(world: EngineWorld): LedgerSummary;
  earlierWrites(before: EngineWorld, after: EngineWorld): EarlierWrites;
  /** Counts the keys that no acknowledged write created, and that `after` has lost since `before`. */
  countLostKeys(before: EngineWorld, after: EngineWorld): number;
  /** The share of the keys in `before` whose data is gone in `after`, or null if there were no keys. */
  lostKeyShare(before: EngineWorld, after: EngineWorld): number | null;
  busSent(world: EngineWorld, node: NodeIndex): BusSent;
  /** Whether the running cluster nodes agree on the members, the failures and the slots' owners. */
  haveSameView(world: EngineWorld): boolean;
  worstLagUs(world: EngineWorld): number;
  /** The reply of each running server to INFO or CLUSTER INFO. */
  infoReplies(world: EngineWorld, command: InfoCommand): readonly string[];
  /** Reports each read of the workload, with null if it is fresh, until the returned function is called. */
  watchReads(world: EngineWorld, onRead: (stalenessUs: number | null) => void): () => void;
  serviceStatusOf(world: EngineWorld): ServiceStatus;
  supervisorActivity(world: EngineWorld): SupervisorActivity;
  supervisorView(world: EngineWorld): SupervisorView | undefined;
  applicationSummary(world: EngineWorld): RunSummary['application'];
  /** The steps that the application has taken since `fromUs`, and its lines that have not run. */
  programCoverage(world: EngineWorld, fromUs: number): ProgramCoverage | undefined;
  versionSummary(world: EngineWorld): VersionSummary | undefined;
  summarizeRecovery(world: EngineWorld, past: TracePast): RecoverySummary;
  /** The longest round-trip time between two nodes, in ms. */
  longestAnswerMs(world: EngineWorld): number;
  /** The default value of a directive, or null if there is no such directive. */
  initialOf(name: string, server?: ServerName): string | null;
  commandHelp(server?: ServerName, kind?: 'server' | 'sentinel'): readonly CommandHelp[];
  /** Whether a console command changes nothing but statistics. */
  onlyReads(world: EngineWorld, command: ConsoleCommand): boolean;
  consoleStateOf(world: EngineWorld, console: number): ConsoleState;
  terminalViews(world: EngineWorld): readonly TerminalView[];
  terminalCommands(world: EngineWorld): TerminalCommands | undefined;
  /** This observer and the next two need `lab/register.ts`. */
  completeShellLine(world: EngineWorld, terminal: number, line: string): Completion;
  listTerminalFiles(world: EngineWorld, machine: number): readonly ListedFile[];
  readTerminalFile(world: EngineWorld, path: string, machine: number): string | null;
  readDirective(name: string, value: string): DirectiveVerdict;
  /** Why a directive cannot have this value, or null if it can; see `DirectiveValidator`. */
  refuseConfig(...directive: Parameters<DirectiveValidator>): string | null;
  /** An English notice if this value is stored but has no effect; otherwise null. */
  remarkOnConfig(name: string, value: string, server?: ServerName): string | null;
  /** Estimates the memory, in bytes, that one more copy of this simulation needs. */
  weigh(world: EngineWorld): Weight;
}
