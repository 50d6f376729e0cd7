/**
 * The engine as the host sees it: a record of functions over a world it never looks into.
 *
 * `engineDoor.ts` fills it from `engine/index.ts`; tests of time travel fill it with a toy.
 */
import type { Result } from '../base/Result.ts';
import type { Failure, SlotFate, Standing } from './index.ts';
import type {
  ClientSecond,
  ConsoleReply,
  DirectiveVerdict,
  Foresight,
  InspectAnswer,
  InspectTopic,
  SlotAnswer,
  ViewWants,
  RequestError,
} from '../protocol/messages.ts';
import type { RunOutcome } from '../protocol/RunOutcome.ts';
import type { RunSetup } from '../protocol/RunSetup.ts';
import type { LedgerSummary, RunSummary } from '../protocol/Summary.ts';
import type { TraceEvent } from '../protocol/Trace.ts';
import type { TracePast } from '../protocol/TracePast.ts';
import type { NodeIndex, WorldInput } from '../protocol/WorldInput.ts';
import type { RefuseConfig } from '../protocol/Directives.ts';

/** All that the host knows of a world. */
export interface EngineWorld {
  readonly nowUs: number;
  /** Number the next trace event will get. */
  readonly traceSeq: number;
  /** Number the next console answer will get. */
  readonly replySeq: number;
}

/** Receives a world's events; outside its state, shared by its copies. */
export interface HistorySink {
  events: TraceEvent[];
  isOn: boolean;
  /** Answers to console commands, numbered within the run, so that a replayed one is known. */
  replies: NumberedReply[];
}

export interface NumberedReply {
  readonly seq: number;
  readonly reply: ConsoleReply;
}

export interface Weight {
  readonly bytes: number;
  /** Files that several copies may have in common, with the bytes that each costs once. */
  readonly files: ReadonlyMap<unknown, number>;
}

export interface CommandHelp {
  readonly name: string;
  readonly syntax: string;
  readonly summary: string;
}

/** The host's own numbers in a frame's header. */
export interface FrameClock {
  readonly headUs: number;
  readonly pace: number;
  readonly behind: boolean;
  readonly playing: boolean;
}

export interface Engine {
  /** `ENGINE_VERSION`: of which history it is. */
  readonly version: number;
  createWorld(setup: RunSetup, sink: HistorySink): EngineWorld;
  /** Handles events up to and including `untilUs`; fewer than `maxEvents` = `untilUs` is reached. */
  runEvents(world: EngineWorld, untilUs: number, maxEvents: number): number;
  /**
   * The process that failed when `runEvents` or `giveInput` threw `thrown`, and left the world half done. Null:
   * nobody's in the world; the host can only give up.
   */
  failureIn(world: EngineWorld, thrown: unknown): Failure | null;
  /** A refusal has changed nothing. */
  giveInput(world: EngineWorld, input: WorldInput): Result<null, RequestError>;
  /** @param sink where the copy writes what happens in it; absent = where the original does */
  copyWorld(world: EngineWorld, sink?: HistorySink): EngineWorld;
  /** Copies that are kept for later take less room: `past`, the latest first, on the way to `present`. */
  packPast(past: Iterable<EngineWorld>, present: EngineWorld): void;
  hashWorld(world: EngineWorld): string;
  readonly look: Observers;
}

/** Observers: they look at a world and never change it. */
export interface Observers {
  /** Whether the event handled last delivered a message from node to node, or ran some server's cron. */
  wasStep(world: EngineWorld, by: 'message' | 'tick'): boolean;
  /** When a node next gets a message from a node; Infinity = none is under way. */
  nextArrivalUs(world: EngineWorld): number;
  /** Fills a frame; `take` hands out a buffer of at least that many bytes. */
  fillFrame(
    world: EngineWorld,
    wants: ViewWants,
    clock: FrameClock,
    take: (byteLength: number) => ArrayBuffer,
  ): ArrayBuffer;
  /** The last full second of the workload's clients. */
  clientSecond(world: EngineWorld): ClientSecond;
  /** `trace`: every event of this branch that is still kept; a list ends now. `streamsOf`: see `ViewWants`. */
  summarize(
    world: EngineWorld,
    trace: TracePast | readonly TraceEvent[],
    streamsOf?: number,
  ): RunSummary;
  /** The outcome that a link tells of the run, to compare. */
  outcome(world: EngineWorld): RunOutcome;
  /** Nodes are numbered 0 to this, exclusive; more may join. */
  nodeCount(world: EngineWorld): number;
  inspectNode(world: EngineWorld, node: NodeIndex, topic: InspectTopic): InspectAnswer;
  inspectSlot(world: EngineWorld, key: string, seenBy: NodeIndex): SlotAnswer;
  /** The outcome of a program in a copy that was made to see it, and who has these slots now. */
  operatorFate(
    world: EngineWorld,
    console: number,
    slots: readonly number[],
  ): Omit<Foresight, 'text' | 'lastsUs' | 'isOver'>;
  /** Slots by who every node believes has them, each group with a key to write and whom to ask. */
  slotFates(world: EngineWorld): readonly SlotFate[];
  countWrites(world: EngineWorld): LedgerSummary;
  standingOf(world: EngineWorld): Standing;
  /** The longest way there and back between two nodes, ms. */
  longestAnswerMs(world: EngineWorld): number;
  /** The value of a directive where nobody sets it; null = there is no such directive. */
  initialOf(name: string): string | null;
  commandHelp(): readonly CommandHelp[];
  readDirective(name: string, value: string): DirectiveVerdict;
  /** See `RefuseConfig`. */
  refuseConfig(...directive: Parameters<RefuseConfig>): string | null;
  /** English sentence if this value is kept and changes nothing; null = it may. */
  remarkOnConfig(name: string, value: string): string | null;
  /** About the bytes that one more copy of this world costs. */
  weigh(world: EngineWorld): Weight;
}
