import { must } from '../../src/base/assert.ts';
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import type { Swarm } from './drawSwarm.ts';
import { onServer } from './onServer.ts';

export type SwarmGenerator = (seed: number, server?: ServerName) => Swarm;

/** Generates a run with one of several generators, which the seed selects in round-robin order. */
export function drawInRotation(
  generators: readonly SwarmGenerator[],
  seed: number,
  server?: ServerName,
): Swarm {
  const draw = must(generators[seed % generators.length] ?? generators[0], 'there is a generator');
  return onServer(draw(seed, server), server);
}
