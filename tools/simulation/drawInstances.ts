/** Gives the other kinds of random run several client instances, with faults of their own. */
import { createRandomStreams, randomStream } from '../../src/base/random.ts';
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import type { TimedInput, WorldInput } from '../../src/protocol/WorldInput.ts';
import { drawOperated } from './drawOperated.ts';
import { drawSentinels } from './drawSentinels.ts';
import { drawSwarm, type Swarm } from './drawSwarm.ts';
import { drawTraffic } from './drawTraffic.ts';
import { drawTrees } from './drawTrees.ts';
import { below, pick, type RandomSource } from './RandomSource.ts';

type DrawRun = (seed: number, server?: ServerName) => Swarm;

const KINDS: readonly DrawRun[] = [
  (seed) => drawSwarm(seed),
  drawOperated,
  drawSentinels,
  drawTrees,
  drawTraffic,
];
const ROUNDS = 4;

export function drawInstances(seed: number, server?: ServerName): Swarm {
  const swarm = (KINDS[seed % KINDS.length] as DrawRun)(seed, server);
  const streams = createRandomStreams(seed);
  const random = { streams, stream: randomStream(streams, 'instances') };
  const instances = pick(random, [1, 2, 2, 3, 3]);
  const inputs = [
    ...swarm.inputs.map((one) => ({ ...one, input: withInstances(random, one.input, instances) })),
    ...Array.from({ length: ROUNDS }, () => drawClientFaults(random, swarm, instances)).flat(),
  ];
  return {
    ...swarm,
    setup: { ...swarm.setup, workload: { ...swarm.setup.workload, instances } },
    inputs: inputs.toSorted((a, b) => a.atUs - b.atUs),
  };
}

function withInstances(random: RandomSource, input: WorldInput, count: number): WorldInput {
  if (input.type === 'workload.set')
    return { ...input, workload: { ...input.workload, instances: pick(random, [1, 2, 3]) } };
  if (input.type !== 'link.cut') return input;
  return { ...input, [pick(random, ['fromInstances', 'toInstances'])]: [below(random, count)] };
}

function drawClientFaults(
  random: RandomSource,
  { faultsEndUs, setup }: Swarm,
  count: number,
): readonly TimedInput[] {
  const instance = below(random, count);
  const node = below(random, setup.processes.length);
  const atUs = below(random, faultsEndUs);
  const endUs = Math.min(faultsEndUs, atUs + pick(random, [1_000, 300_000, 8_000_000]));
  return [
    { atUs, input: { type: 'reply.lose', node } },
    { atUs, input: { type: 'client.pause', instance } },
    { atUs: endUs, input: { type: 'client.resume', instance } },
  ];
}
