/** Mistakes that are laid over any swarm for a while: passwords that not everybody has, a network that is slow everywhere. */
import { createRandomStreams, randomStream } from '../../src/base/random.ts';
import { holdsData } from '../../src/protocol/deployment.ts';
import type { TimedInput } from '../../src/protocol/WorldInput.ts';
import { below, chance, pick, type Dice } from './Dice.ts';
import type { Swarm } from './drawSwarm.ts';

/** Consoles of their own, one for each node and line: no other waits behind them. */
const FIRST_CONSOLE = 500;

function diceOf({ seed }: Swarm, name: string): Dice {
  const streams = createRandomStreams(seed);
  return { streams, stream: randomStream(streams, name) };
}

function adding(swarm: Swarm, more: readonly TimedInput[]): Swarm {
  return { ...swarm, inputs: [...swarm.inputs, ...more].toSorted((a, b) => a.atUs - b.atUs) };
}

/** Some servers are given a password, or a wrong one for their master, and drop the connections that they have. */
export function withPasswords(swarm: Swarm): Swarm {
  const dice = diceOf(swarm, 'passwords');
  const servers = [...swarm.setup.processes.entries()].filter(([, one]) => holdsData(one));
  const more = servers.flatMap(([node]) => {
    if (!chance(dice, 40)) return [];
    const atUs = 2_000_000 + below(dice, swarm.calmAtUs);
    const lines = pick(dice, [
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

/** For a while an answer takes about as long as anybody waits for it, or longer. */
export function withSlowNetwork(swarm: Swarm): Swarm {
  const dice = diceOf(swarm, 'slow network');
  const latencyUs = swarm.nodeTimeoutMs * pick(dice, [100, 300, 600]);
  return adding(swarm, [
    { atUs: below(dice, swarm.calmAtUs), input: { type: 'network.latency', latencyUs } },
    {
      atUs: swarm.calmAtUs,
      input: { type: 'network.latency', latencyUs: swarm.setup.network.latencyUs },
    },
  ]);
}
