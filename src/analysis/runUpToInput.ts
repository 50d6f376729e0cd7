import type { Engine, EngineWorld } from '../engine/Engine.ts';
import type { TimedInput } from '../protocol/WorldInput.ts';

/**
 * Processes at most `eventsMax` of the events that precede an input. A crash input takes the place
 * of one specific event among those with the same timestamp; any other input is applied after all
 * events with its timestamp.
 * @param handled the number of events that the simulation has processed since it was created
 * @returns the number of events processed by this call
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
