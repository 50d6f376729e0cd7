/**
 * The one place where a what-if run is computed: a private world that takes timed inputs, runs ahead, and keeps its trace,
 * its console replies and the inputs that were refused. The open run never notices it.
 */
import type { Engine, EngineWorld, HistorySink } from '../engine/Engine.ts';
import type { ConsoleReply, RequestError } from '../protocol/messages.ts';
import type { RunSetup } from '../protocol/RunSetup.ts';
import type { RunSummary } from '../protocol/Summary.ts';
import type { TraceEvent } from '../protocol/Trace.ts';
import { pastOf, type TracePast } from '../protocol/TracePast.ts';
import type { TimedInput, WorldInput } from '../protocol/WorldInput.ts';
import { RefusalLog, type Refusal } from './RefusalLog.ts';
import { runUpToInput } from './runUpToInput.ts';
import type { Result } from '../base/Result.ts';

/** Work that pauses often, so that its caller can keep a thread responsive. */
export type Steps<T> = Generator<undefined, T, undefined>;

/** Does all steps at once. */
export function finish<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** Where a sandbox keeps its trace. */
export interface SandboxTrace {
  append(events: readonly TraceEvent[]): void;
  between(fromSeq: number, toSeq: number): readonly TraceEvent[];
  past(): TracePast;
}

export interface SandboxStart {
  /** The trace so far; absent = the sandbox knows only its own events. */
  readonly trace?: SandboxTrace;
  /** Events that the world has handled since it was created. A scheduled crash is timed by this count. */
  readonly handled?: number;
}

const EVENTS_PER_STEP = 1_024;

export class Sandbox {
  readonly engine: Engine;
  readonly world: EngineWorld;
  private readonly sink: HistorySink;
  private readonly trace: SandboxTrace;
  private readonly refusalLog = new RefusalLog();
  private readonly replies: ConsoleReply[] = [];
  private scheduled: readonly TimedInput[] = [];
  private nextInput = 0;
  private handled: number;

  static ofSetup(engine: Engine, setup: RunSetup): Sandbox {
    return new Sandbox(engine, (sink) => engine.createWorld(setup, sink), {});
  }

  static ofWorld(engine: Engine, world: EngineWorld, start: SandboxStart = {}): Sandbox {
    return new Sandbox(engine, (sink) => engine.copyWorld(world, sink), start);
  }

  private constructor(
    engine: Engine,
    makeWorld: (sink: HistorySink) => EngineWorld,
    { trace = listTrace([]), handled = 0 }: SandboxStart,
  ) {
    this.engine = engine;
    this.sink = { events: [], isOn: true, replies: [] };
    this.world = makeWorld(this.sink);
    this.trace = trace;
    this.handled = handled;
    this.collect();
  }

  get nowUs(): number {
    return this.world.nowUs;
  }

  /** A sandbox that goes on from here with the same trace, but without scheduled inputs, replies and refusals. */
  fork(): Sandbox {
    const trace = listTrace([...this.eventsFrom(0)]);
    return Sandbox.ofWorld(this.engine, this.world, { trace, handled: this.handled });
  }

  /** Replaces the inputs that are applied as their times come. They are in order of time. */
  schedule(inputs: readonly TimedInput[]): void {
    this.scheduled = inputs;
    this.nextInput = 0;
  }

  /** Applies an input now. */
  apply(input: WorldInput): Result<null, RequestError> {
    const result = this.engine.giveInput(this.world, input);
    const isUp = (node: number): boolean =>
      this.engine.look.standingOf(this.world).states[node] === 'up';
    this.refusalLog.noteInput(input, result, isUp);
    this.collect();
    return result;
  }

  /** Handles events and scheduled inputs up to and including `untilUs`, at most `eventsMax` events. @returns whether it got there */
  advance(untilUs: number, eventsMax: number): boolean {
    for (let left = eventsMax; left > 0;) {
      const next = this.scheduled[this.nextInput];
      const isDue = next !== undefined && next.atUs <= untilUs;
      const handled = isDue
        ? runUpToInput(this.engine, this.world, next, this.handled, left)
        : this.engine.runEvents(this.world, untilUs, left);
      this.handled += handled;
      left -= handled;
      this.collect();
      if (left === 0) break;
      if (!isDue) return true;
      this.nextInput++;
      this.apply(next.input);
    }
    return false;
  }

  *runTo(untilUs: number): Steps<void> {
    while (!this.advance(untilUs, EVENTS_PER_STEP)) yield;
    yield;
  }

  /** Runs for `forUs` at most, and asks `isDone` every `everyUs`. */
  *runUntil(isDone: () => boolean, everyUs: number, forUs: number): Steps<void> {
    const endUs = this.nowUs + forUs;
    while (!isDone() && this.nowUs < endUs)
      yield* this.runTo(Math.min(endUs, this.nowUs + everyUs));
  }

  summarize(): RunSummary {
    return this.engine.look.summarize(this.world, this.trace.past());
  }

  /** The events that are kept, from the one with this number on. */
  eventsFrom(seq: number): readonly TraceEvent[] {
    return this.trace.between(seq, this.world.traceSeq);
  }

  /** The console replies since the last call. */
  takeReplies(): readonly ConsoleReply[] {
    return this.replies.splice(0);
  }

  /** The inputs that had no effect so far, in the order in which they were applied. */
  refusals(): readonly Refusal[] {
    return this.refusalLog.list();
  }

  private collect(): void {
    const { sink } = this;
    if (sink.events.length > 0) this.trace.append(sink.events.splice(0));
    if (sink.replies.length === 0) return;
    for (const { reply } of sink.replies.splice(0)) {
      this.replies.push(reply);
      this.refusalLog.noteReply(reply);
    }
  }
}

/** A trace in a plain list, which it takes over. */
export function listTrace(events: TraceEvent[]): SandboxTrace {
  let past: TracePast | null = null;
  return {
    append(more) {
      for (const event of more) events.push(event);
    },
    between(fromSeq, toSeq) {
      const first = events[0]?.seq ?? 0;
      return events.slice(Math.max(0, fromSeq - first), Math.max(0, toSeq - first));
    },
    // A past remembers how far it has been read, and needs the list's first event to find the others.
    past: () => (events.length === 0 ? pastOf(events) : (past ??= pastOf(events))),
  };
}
