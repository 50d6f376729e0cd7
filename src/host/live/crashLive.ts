/**
 * A live world whose engine has thrown: the same world again, from right before, without the process that failed.
 *
 * The last copy and what came in since lead there. What programs and pages were told before stays told; what the
 * failed call said is taken back and said again, as far as it had come by then.
 */
import { must } from '../../base/assert.ts';
import type { TimedInput } from '../../protocol/WorldInput.ts';
import { crashInput, isCrashedAgain } from '../crashInput.ts';
import { Cursor } from '../Cursor.ts';
import type { EngineWorld } from '../../engine/Engine.ts';
import type { LiveEngine, LiveSink } from './LiveEngine.ts';
import type { LiveHistory } from './LiveHistory.ts';

/** A world's place before a call of the engine, and how much it had said that nobody has taken yet. */
export interface Mark {
  readonly nowUs: number;
  readonly events: number;
  readonly replies: number;
  readonly outside: number;
  readonly commands: number;
  readonly writes: number;
}

export function markOf({ nowUs }: EngineWorld, sink: LiveSink): Mark {
  const { events, replies, outside, commands, writes } = sink;
  return {
    nowUs,
    events: events.length,
    replies: replies.length,
    outside: outside.length,
    commands: commands?.length ?? 0,
    writes: writes?.length ?? 0,
  };
}

function takeBack(sink: LiveSink, mark: Mark): void {
  sink.events.length = mark.events;
  sink.replies.length = mark.replies;
  sink.outside.length = mark.outside;
  if (sink.commands !== undefined) sink.commands.length = mark.commands;
  if (sink.writes !== undefined) sink.writes.length = mark.writes;
}

interface Crashed {
  readonly world: EngineWorld;
  readonly crash: TimedInput;
  /** Events that the failed call had handled. */
  readonly handled: number;
}

/** Throws again what is nobody's failure. */
export function crashLive(
  engine: LiveEngine,
  failed: EngineWorld,
  history: LiveHistory,
  sink: LiveSink,
  mark: Mark,
  thrown: unknown,
): Crashed {
  const failure = engine.failureIn(failed, thrown);
  if (failure === null) throw thrown;
  takeBack(sink, mark);
  const { branch, sink: pastSink } = history.stretch(failed);
  const { events, inputs } = branch.head;
  const handled = failure.handled ?? 0;
  if (isCrashedAgain(branch.inputs[inputs - 1], failure, events + handled)) throw thrown;
  const { moment, world } = branch.checkpoints.newest;
  const cursor = new Cursor(
    engine,
    pastSink,
    branch,
    engine.copyWorld(must(world, 'a live world has copies')),
  );
  cursor.jump(branch, cursor.world, moment);
  // The history has what was told of it, if anybody looks.
  pastSink.isOn = false;
  cursor.catchUp({ nowUs: mark.nowUs, events, inputs });
  pastSink.replies = [];
  engine.attachSink(cursor.world, sink);
  cursor.catchUp({ nowUs: failure.atUs, events: events + handled, inputs });
  const crash = crashInput(failure, thrown, events + handled);
  engine.giveInput(cursor.world, crash.input);
  return { world: cursor.world, crash, handled };
}
