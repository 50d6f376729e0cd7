import { runEvents, type World } from '../../src/simulator/engine/index.ts';

/** A run that needs more events than this for one time step is assumed to be stuck in a loop. */
const EVENTS_MAX = 50_000_000;

export function advance(world: World, untilUs: number): void {
  if (runEvents(world, untilUs, EVENTS_MAX) === EVENTS_MAX)
    throw new Error(`the simulation is stuck at ${world.nowUs} µs after ${EVENTS_MAX} events`);
}
