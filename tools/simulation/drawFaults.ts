/**
 * Temporary misconfigurations that can be added to any random run: mismatched passwords, and a
 * network that is slow everywhere.
 */
import { createRandomStreams, randomStream } from '../../src/base/random.ts';
import { holdsData } from '../../src/protocol/deployment.ts';
import type { TimedInput } from '../../src/protocol/WorldInput.ts';
import { below, chance, pick, type RandomSource } from './RandomSource.ts';
import type { Swarm } from './drawSwarm.ts';

/**
 * The first console ID for these commands. Each command on each node gets its own console, so that
 * no command waits behind another.
 */
const FIRST_CONSOLE = 500;

export function randomSourceOf({ seed }: Pick<Swarm, 'seed'>, name: string): RandomSource {
  const streams = createRandomStreams(seed);
  return { streams, stream: randomStream(streams, name) };
}

export function adding<R extends Pick<Swarm, 'inputs'>>(swarm: R, more: readonly TimedInput[]): R {
  return { ...swarm, inputs: [...swarm.inputs, ...more].toSorted((a, b) => a.atUs - b.atUs) };
}

/** Gives some servers a password, or a wrong masterauth, and drops their existing connections. */
export function withPasswords(swarm: Swarm): Swarm {
  const random = randomSourceOf(swarm, 'passwords');
  const servers = [...swarm.setup.processes.entries()].filter(([, one]) => holdsData(one));
  const more = servers.flatMap(([node]) => {
    if (!chance(random, 40)) return [];
    const atUs = 2_000_000 + below(random, swarm.faultsEndUs);
    const lines = pick(random, [
      ['CONFIG SET requirepass secret', 'CLIENT KILL TYPE normal'],
      ['CONFIG SET requirepass secret', 'CLIENT KILL TYPE replica'],
      ['CONFIG SET masterauth wrong', 'CLIENT KILL TYPE master'],
    ]);
    return lines.map((line): TimedInput => {
      const command = { console: FIRST_CONSOLE + node, node, argv: line.split(' '), follow: false };
      return { atUs, input: { type: 'console.command', ...command } };
    });
  });
  return adding(swarm, more);
}

/** Temporarily makes replies take about as long as the timeout, or longer. */
export function withSlowNetwork(swarm: Swarm): Swarm {
  const random = randomSourceOf(swarm, 'slow network');
  const latencyUs = swarm.nodeTimeoutMs * pick(random, [100, 300, 600]);
  return adding(swarm, [
    { atUs: below(random, swarm.faultsEndUs), input: { type: 'network.latency', latencyUs } },
    {
      atUs: swarm.faultsEndUs,
      input: { type: 'network.latency', latencyUs: swarm.setup.network.latencyUs },
    },
  ]);
}
