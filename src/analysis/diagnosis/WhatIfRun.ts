/** A run as trials take it: a history that can be changed, and played again from a copy on the way. */
import type { ConsoleReply } from '../../protocol/messages.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import type { TimedInput } from '../../protocol/WorldInput.ts';
import type { Engine, EngineWorld, HistorySink } from '../../engine/Engine.ts';
import { isTraffic } from './userActions.ts';
import { settingInputs } from './consoleCommands.ts';
import { isRoleOrLinkChange } from './instability.ts';

export interface WhatIfRun {
  readonly setup: RunSetup;
  readonly inputs: readonly TimedInput[];
  /** A live world has forgotten how it began: its inputs start at this copy, which has the settings of this setup. */
  readonly since?: { readonly world: EngineWorld; readonly setup: RunSetup };
}

/** Work that stops here and there, so that whoever does it can look after others. */
export type Steps<T> = Generator<undefined, T, undefined>;

/** Does all of it at once. */
export function finish<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

export interface Snapshot {
  /** Inputs from this moment on are yet to be given. */
  readonly nextUs: number;
  readonly world: EngineWorld;
  /** See `isRoleOrLinkChange`; all so far. */
  readonly upheavals: readonly TraceEvent[];
}

export interface Played extends Snapshot {
  /** Copies on the way, the earliest first. */
  readonly stops: readonly Snapshot[];
}

const SECOND_US = 1_000_000;
/** A copy for every input would cost more than the run. */
const STOP_GAP_US = 5 * SECOND_US;
const EVENTS_PER_STEP = 2_048;

function silentSink(): HistorySink {
  return { events: [], isOn: false, replies: [] };
}

/** Hears what happens in a copy, and what its consoles are answered. */
export class Listener {
  readonly sink: HistorySink = { events: [], isOn: true, replies: [] };

  /** The events since it was last asked. */
  takeEvents(): readonly TraceEvent[] {
    return this.sink.events.splice(0);
  }

  /** The replies that came since it was last asked. */
  take(): readonly ConsoleReply[] {
    return this.sink.replies.splice(0).map(({ reply }) => reply);
  }
}

export function* advance(engine: Engine, world: EngineWorld, untilUs: number): Steps<void> {
  while (engine.runEvents(world, untilUs, EVENTS_PER_STEP) === EVENTS_PER_STEP) yield;
  yield;
}

function beginRun(engine: Engine, { setup, since }: WhatIfRun, sink: HistorySink): EngineWorld {
  if (since === undefined) return engine.createWorld(setup, sink);
  const world = engine.copyWorld(since.world, sink);
  for (const input of settingInputs(since.setup, setup)) engine.giveInput(world, input);
  return world;
}

/** @param from a copy to go on from; null = the start, and copies are kept on the way */
export function* playRun(
  engine: Engine,
  run: WhatIfRun,
  untilUs: number,
  from: Snapshot | null = null,
): Steps<Played> {
  const listener = new Listener();
  const { sink } = listener;
  const world = from === null ? beginRun(engine, run, sink) : engine.copyWorld(from.world, sink);
  const upheavals = [...(from?.upheavals ?? [])];
  const stops: Snapshot[] = [];
  const goTo = function* (atUs: number): Steps<void> {
    while (world.nowUs < atUs) {
      const second = (Math.floor(world.nowUs / SECOND_US) + 1) * SECOND_US;
      yield* advance(engine, world, Math.min(atUs, second));
      upheavals.push(...listener.takeEvents().filter(isRoleOrLinkChange));
      listener.take();
    }
  };
  for (const { atUs, input } of run.inputs) {
    if (atUs > untilUs) break;
    if (from !== null && atUs < from.nextUs) continue;
    const isStop = atUs - (stops.at(-1)?.nextUs ?? -Infinity) >= STOP_GAP_US;
    if (from === null && isStop && !isTraffic(input)) {
      yield* goTo(atUs - 1);
      const copy = engine.copyWorld(world, silentSink());
      stops.push({ nextUs: atUs, world: copy, upheavals: [...upheavals] });
    }
    yield* goTo(atUs);
    engine.giveInput(world, input);
  }
  yield* goTo(untilUs);
  return { nextUs: untilUs + 1, world, upheavals, stops };
}
