/** Gives the other kinds of random run open-loop traffic and small servers, which change during the faults. */
import { createRandomStreams, randomStream } from '../../src/base/random.ts';
import { CLIENT_LIBRARIES, type WorkloadSetup } from '../../src/protocol/RunSetup.ts';
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import { SERVER_SIZES } from '../../src/protocol/ServerSize.ts';
import { KEY_PATTERNS } from '../../src/protocol/Traffic.ts';
import type { TimedInput } from '../../src/protocol/WorldInput.ts';
import { drawOperated } from './drawOperated.ts';
import { drawSentinels } from './drawSentinels.ts';
import { drawSwarm, drawWorkload, type Swarm } from './drawSwarm.ts';
import { drawTrees } from './drawTrees.ts';
import { chance, pick, type RandomSource } from './RandomSource.ts';

type DrawRun = (seed: number, server?: ServerName) => Swarm;

const KINDS: readonly DrawRun[] = [
  (seed) => drawSwarm(seed),
  drawOperated,
  drawSentinels,
  drawTrees,
];
const BURST = { ratePerSecond: 8_000, lengthUs: 1_000_000 };

export function drawTraffic(seed: number, server?: ServerName): Swarm {
  const swarm = (KINDS[seed % KINDS.length] as DrawRun)(seed, server);
  const streams = createRandomStreams(seed);
  const random = { streams, stream: randomStream(streams, 'traffic') };
  const workload = drawTrafficWorkload(random);
  const burst = { ...workload, ratePerSecond: BURST.ratePerSecond };
  const drawTimeUs = (): number =>
    Math.floor(swarm.faultsEndUs * pick(random, [0.1, 0.3, 0.5, 0.7]));
  const burstUs = drawTimeUs();
  const later = chance(random, 50) ? workload : drawTrafficWorkload(random);
  const changes: readonly TimedInput[] = [
    { atUs: drawTimeUs(), input: { type: 'servers.size', size: pick(random, SERVER_SIZES) } },
    { atUs: burstUs, input: { type: 'workload.set', workload: burst } },
    { atUs: burstUs + BURST.lengthUs, input: { type: 'workload.set', workload: later } },
  ];
  const eviction = chance(random, 25) && { maxmemory: '3mb', 'maxmemory-policy': 'allkeys-lru' };
  const config = { ...swarm.setup.config, ...eviction };
  return {
    ...swarm,
    setup: { ...swarm.setup, config, workload, serverSize: pick(random, SERVER_SIZES) },
    inputs: [...swarm.inputs, ...changes].toSorted((a, b) => a.atUs - b.atUs),
  };
}

function drawTrafficWorkload(random: RandomSource): WorkloadSetup {
  return {
    ...drawWorkload(random),
    ...(chance(random, 50) && { library: pick(random, CLIENT_LIBRARIES) }),
    ...(chance(random, 20) && { timeoutMs: pick(random, [50, 300, 5_000]) }),
    ...(chance(random, 15) && { waitMs: pick(random, [10, 500]) }),
    traffic: {
      keys: pick(random, KEY_PATTERNS),
      hotPercent: pick(random, [10, 70, 100]),
      queueMax: pick(random, [1, 100, 2_000]),
      ttlSeconds: pick(random, [0, 0, 1, 10]),
      fillsOnMiss: chance(random, 30),
      mastersShareReads: chance(random, 50),
      largeKeyFields: pick(random, [0, 0, 0, 2_500]),
    },
  };
}
