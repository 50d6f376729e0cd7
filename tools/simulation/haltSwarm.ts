/**
 * Runs a random test and pauses at given times, so that the caller can inspect the simulation and
 * copies of it.
 */
import { createTraceSink, createWorld, giveInput } from '../../src/engine/index.ts';
import type { EngineWorld } from '../../src/engine/Engine.ts';
import type { TraceEvent } from '../../src/protocol/Trace.ts';
import type { TimedInput } from '../../src/protocol/WorldInput.ts';
import { createRandomStreams, randomStream } from '../../src/base/random.ts';
import { below, chance, type RandomSource } from './RandomSource.ts';
import type { Swarm } from './drawSwarm.ts';
import { withIds } from './repairSlots.ts';
import { advance } from './runSwarm.ts';

export interface Halt {
  readonly world: EngineWorld;
  /** All events and inputs of the run so far. */
  readonly events: readonly TraceEvent[];
  readonly given: readonly TimedInput[];
}

/**
 * Picks the times at which to pause the run. Half of them closely follow an input, because that is
 * when the page's status headline changes quickly.
 */
export function drawMoments({ seed, inputs, faultsEndUs, nodeTimeoutMs }: Swarm, count: number) {
  const streams = createRandomStreams(seed);
  const random: RandomSource = { streams, stream: randomStream(streams, 'halts') };
  const endUs = faultsEndUs + nodeTimeoutMs * 10_000;
  return Array.from({ length: count }, () => {
    const input = chance(random, 50) ? inputs[below(random, inputs.length)] : undefined;
    return input === undefined
      ? 1 + below(random, endUs)
      : input.atUs + below(random, nodeTimeoutMs * 4_000);
  }).toSorted((a, b) => a - b);
}

export function* haltSwarm(
  { setup, inputs }: Pick<Swarm, 'setup' | 'inputs'>,
  moments: readonly number[],
): Generator<Halt> {
  const sink = createTraceSink();
  const world = createWorld(setup, sink);
  const given: TimedInput[] = [];
  for (const momentUs of moments) {
    for (const { atUs, input } of inputs.slice(given.length)) {
      if (atUs > momentUs) break;
      advance(world, atUs);
      given.push({ atUs, input: withIds(world, input) });
      giveInput(world, withIds(world, input));
    }
    advance(world, momentUs);
    yield { world, events: sink.events, given };
  }
}
