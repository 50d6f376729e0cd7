import type { Engine, EngineWorld } from '../engine/Engine.ts';
import type { TimedInput } from '../protocol/WorldInput.ts';

/**
 * Handles the events that precede an input, at most `eventsMax`. A crash takes the place of one event among others of its
 * microsecond; any other input follows them all.
 *
 * @param handled events that the world has handled since it was created
 * @returns events handled now
 */
export function runUpToInput(
  engine: Engine,
  world: EngineWorld,
  { atUs, input }: TimedInput,
  handled: number,
  eventsMax: number,
): number {
  if (input.type !== 'process.crash') return engine.runEvents(world, atUs, eventsMax);
  const earlier = engine.runEvents(world, atUs - 1, eventsMax);
  const rest = Math.min(eventsMax - earlier, input.events - handled - earlier);
  return rest > 0 ? earlier + engine.runEvents(world, atUs, rest) : earlier;
}
