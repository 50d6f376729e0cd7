/**
 * Generates random runs that stress replication. Each master has two replicas and a backlog far
 * smaller than its write volume, and one replica after another stops reading for a while and has to
 * catch up.
 */
import { createRandomStreams, randomStream } from '../../src/base/random.ts';
import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import { ENGINE_VERSION } from '../../src/protocol/RunSetup.ts';
import type { TimedInput } from '../../src/protocol/WorldInput.ts';
import { below, pick, type RandomSource } from './RandomSource.ts';
import type { Swarm } from './drawSwarm.ts';

const MASTERS = 3;
const REPLICAS = 6;
const NODE_TIMEOUT_MS = 2_000;
/** By this time in µs, all nodes are connected and serving. */
const START_US = 3_000_000;
const PAUSES = 6;

export function drawStrain(seed: number): Swarm {
  const streams = createRandomStreams(seed);
  const random: RandomSource = { streams, stream: randomStream(streams, 'strain') };
  const setup = expandSetup({
    engineVersion: ENGINE_VERSION,
    seed,
    scenario: 'strain',
    topology: {
      masters: MASTERS,
      replicasPerMaster: REPLICAS / MASTERS,
      emptyNodes: 0,
      start: 'formed',
    },
    config: {
      'cluster-enabled': 'yes',
      'cluster-node-timeout': String(NODE_TIMEOUT_MS),
      'cluster-allow-replica-migration': 'no',
      'repl-timeout': '30',
      'repl-backlog-size': pick(random, ['16kb', '64kb']),
      'repl-backlog-ttl': pick(random, ['1', '3600']),
      'repl-diskless-sync': pick(random, ['yes', 'no']),
      'repl-diskless-sync-delay': '0',
      save: '',
    },
    network: {
      latencyUs: 250,
      jitterUs: 50,
      lossPermille: 0,
      bandwidthBps: 0,
      clientLatencyUs: 250,
    },
    machine: 'typical',
    // Each master writes 10 MB a second, more than the kernel buffers hold for a replica that is
    // not reading.
    workload: {
      clients: 5,
      ratePerSecond: 300,
      keySpace: 60,
      readPercent: 0,
      valueBytes: 100_000,
      pipeline: 1,
      readFromReplicas: false,
      replay: null,
    },
  });
  return { seed, setup, nodeTimeoutMs: NODE_TIMEOUT_MS, ...drawPauses(random) };
}

function drawPauses(random: RandomSource): Pick<Swarm, 'inputs' | 'faultsEndUs'> {
  const inputs: TimedInput[] = [];
  let atUs = START_US;
  for (let i = 0; i < PAUSES; i++) {
    const node = MASTERS + below(random, REPLICAS);
    inputs.push({ atUs, input: { type: 'node.pause', node } });
    atUs += pick(random, [300_000, 1_000_000, 2_500_000]);
    inputs.push({ atUs, input: { type: 'node.resume', node } });
    atUs += pick(random, [1_000, 100_000, 1_000_000]);
  }
  return { inputs, faultsEndUs: atUs };
}
