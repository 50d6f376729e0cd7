/**
 * A world that real programs talk to while time goes by: it only ever moves forward.
 *
 * Knows no wall clock and no socket: whoever drives it says how far to go and what came in, and takes
 * what went out.
 */
import type { NodeStatus } from '../../engine/index.ts';
import { ok, type Result } from '../../base/Result.ts';
import type { RequestError } from '../../protocol/messages.ts';
import type { OutsideEvent, SentCommand } from '../../protocol/Outside.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import type { SentinelView } from '../../protocol/sentinel/SentinelView.ts';
import type {
  LinkFault,
  NodeFault,
  ProcessCrashInput,
  TimedInput,
  WorldInput,
} from '../../protocol/WorldInput.ts';
import type { EngineWorld } from '../../engine/Engine.ts';
import { crashLive, markOf, type Mark } from './crashLive.ts';
import { InputTape } from './InputTape.ts';
import type { LiveEngine, LiveSink } from './LiveEngine.ts';
import { LiveHistory } from './LiveHistory.ts';
import { WriteJournal } from './WriteJournal.ts';
import type { AckedWrite, UnsafeWrite } from '../../protocol/Writes.ts';

/** More events within one microsecond can only be a loop without cost: a bug. */
const EVENTS_PER_US_MAX = 1_000_000;

/** `count` may be greater than the list: the commands of simulated clients and of old writes are not kept. */
export interface WriteList {
  readonly named: readonly (AckedWrite & UnsafeWrite)[];
  readonly count: number;
}

export class LiveWorld {
  readonly setup: RunSetup;
  readonly engine: LiveEngine;
  readonly sink: LiveSink;
  readonly history: LiveHistory;
  readonly tape = new InputTape();
  private readonly journal = new WriteJournal();
  private current: EngineWorld;
  private crashes: ProcessCrashInput[] = [];

  /** @param isWatched whether somebody may look back; else only the way back from a crash is kept */
  constructor(engine: LiveEngine, setup: RunSetup, isWatched = false) {
    this.engine = engine;
    this.setup = setup;
    this.sink = { events: [], isOn: isWatched, replies: [], outside: [], commands: [] };
    this.current = engine.createWorld(setup, this.sink);
    this.history = new LiveHistory(engine, this.current, isWatched);
  }

  /** Another one after a crash. */
  get world(): EngineWorld {
    return this.current;
  }

  get nowUs(): number {
    return this.world.nowUs;
  }

  /** Handles events up to and including `untilUs`, at most `eventsMax`. @returns whether it got there */
  advance(untilUs: number, eventsMax: number): boolean {
    if (untilUs < this.world.nowUs) return true;
    const mark = markOf(this.world, this.sink);
    let handled: number;
    try {
      handled = this.engine.runEvents(this.world, untilUs, eventsMax);
    } catch (thrown) {
      this.crash(mark, thrown);
      return false;
    }
    this.history.noteEvents(handled, this.sink);
    if (this.sink.writes?.length) this.journal.add(this.sink.writes.splice(0));
    return handled < eventsMax;
  }

  /** Gives an input now, when everything of this microsecond has happened. */
  give(input: WorldInput): Result<null, RequestError> {
    this.finishMicrosecond();
    const mark = markOf(this.world, this.sink);
    let given: Result<null, RequestError>;
    try {
      given = this.engine.giveInput(this.world, input);
    } catch (thrown) {
      this.crash(mark, thrown);
      return ok(null);
    }
    if (!given.ok) return given;
    this.noteInput({ atUs: this.nowUs, input });
    return ok(null);
  }

  private noteInput(timed: TimedInput): void {
    this.history.noteInput(timed);
    this.tape.add(timed);
  }

  /** Handles what is left of this microsecond. */
  finishMicrosecond(): void {
    const { nowUs } = this;
    // When a process crashes, the call ends early.
    for (let crashes = -1; crashes < this.crashes.length;) {
      crashes = this.crashes.length;
      if (this.advance(nowUs, EVENTS_PER_US_MAX)) return;
    }
  }

  /** The process that failed ends; everybody else goes on as if it had ended right before. */
  private crash(mark: Mark, thrown: unknown): void {
    const { engine, history, sink } = this;
    const { world, crash, handled } = crashLive(engine, this.world, history, sink, mark, thrown);
    this.current = world;
    history.noteEvents(handled, sink);
    this.noteInput(crash);
    this.crashes.push(crash.input as ProcessCrashInput);
  }

  /** Processes that have crashed since last asked. */
  takeCrashes(): readonly ProcessCrashInput[] {
    const { crashes } = this;
    if (crashes.length > 0) this.crashes = [];
    return crashes;
  }

  /** Remembers this place if it is time. */
  keepHistory(nowMs: () => number): void {
    this.history.keep(this.world, nowMs);
  }

  /** Events of connections from outside since last asked. */
  takeOutside(): readonly OutsideEvent[] {
    const { outside } = this.sink;
    if (outside.length > 0) this.sink.outside = [];
    return outside;
  }

  /** Commands that programs sent since last asked. @param isRecording whether to note further ones */
  takeCommands(isRecording = true): readonly SentCommand[] {
    const { commands = [] } = this.sink;
    if (!isRecording) this.sink.commands = undefined;
    else if (commands.length > 0 || this.sink.commands === undefined) this.sink.commands = [];
    return commands;
  }

  /** From now on writes of programs are noted, so that `writesThatAre` can name them. */
  nameWrites(): void {
    this.sink.writes ??= [];
  }

  /** The acknowledged writes that have a status, oldest first. */
  writesThatAre(status: 'atRisk' | 'lost'): WriteList {
    const count = this.engine.look.countWrites(this.world)[status];
    if (count === 0) return { named: [], count };
    this.journal.add(this.sink.writes?.splice(0) ?? []);
    const names = this.journal.bySerial();
    const named = this.engine.unsafeWrites(this.world).flatMap((write) => {
      const name = names.get(write.serial);
      const isWanted = (write.reason === null) === (status === 'atRisk');
      return name !== undefined && isWanted ? [{ ...name, ...write }] : [];
    });
    return { named, count };
  }

  /** What is still to come before all is at rest and serves, in English; null = nothing. */
  whyUnsettled(): string | null {
    return this.engine.whyUnsettled(this.world);
  }

  /** Whether a connect to this node is taken; false = refused. */
  isAccepting(node: number): boolean {
    return this.engine.isAccepting(this.world, node);
  }

  /** Cuts and slow or lossy links in force. */
  faults(): readonly LinkFault[] {
    return this.engine.linkFaults(this.world);
  }

  /** Faults that are in force on single machines. */
  nodeFaults(): readonly NodeFault[] {
    return this.engine.nodeFaults(this.world);
  }

  /** Median one-way latency between two nodes now. */
  latencyUs(): number {
    return this.engine.latencyUs(this.world);
  }

  /** Port of each node. */
  ports(): readonly number[] {
    return this.engine.nodePorts(this.world);
  }

  /** Memory of each node's data and buffers by Redis's count. */
  memoryBytes(): readonly number[] {
    return this.engine.nodeMemory(this.world);
  }

  nodes(): readonly NodeStatus[] {
    return this.engine.nodeStatuses(this.world);
  }

  /** The beliefs of the Sentinels. */
  sentinels(): readonly SentinelView[] {
    return this.engine.sentinelViews(this.world);
  }
}
