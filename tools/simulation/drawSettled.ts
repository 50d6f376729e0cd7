/**
 * Random runs of steady-state clusters of every size: small, a few dozen nodes, and 100 to 300
 * nodes across sites. Their faults may start in the first millisecond, before any link has carried
 * a message.
 */
import { createRandomStreams, randomStream } from '../../src/base/random.ts';
import type { FaultInput } from '../../src/protocol/faults/faults.table.ts';
import { countSetup } from '../../src/formats/setup/countSetup.ts';
import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import type { ProcessSetup, RunSetup } from '../../src/protocol/RunSetup.ts';
import { nodesBySite, overSites } from '../../src/formats/setup/sites.ts';
import type { TimedInput } from '../../src/protocol/WorldInput.ts';
import { below, chance, pick, type RandomSource } from './RandomSource.ts';
import { drawOperated } from './drawOperated.ts';
import { addMachineFaults, drawStorm, type Storm } from './drawStorm.ts';
import { drawSwarm, type Swarm } from './drawSwarm.ts';

/**
 * For each cluster size category, the range of node counts and the node timeouts that work at that
 * size.
 */
const SIZES = {
  dozens: { nodes: [21, 60], timeoutsMs: [1_000, 2_000, 5_000] },
  hundreds: { nodes: [100, 300], timeoutsMs: [5_000, 5_000, 15_000] },
} as const;

type Size = 'small' | keyof typeof SIZES;

/** The mix of cluster sizes in every ten runs. */
const COMMON_SIZES: readonly Size[] = [
  ...Array.from({ length: 6 }, (): Size => 'small'),
  ...Array.from({ length: 3 }, (): Size => 'dozens'),
  'hundreds',
];

/** @param wanted the cluster size category; chosen at random if absent */
export function drawSettled(seed: number, wanted?: Size): Swarm {
  const streams = createRandomStreams(seed);
  const random = (name: string): RandomSource => ({
    streams,
    stream: randomStream(streams, `settled.${name}`),
  });
  const size = wanted ?? pick(random('size'), COMMON_SIZES);
  const swarm =
    size === 'small' ? drawSmall(random('kind'), seed) : drawLarge(random('shape'), seed, size);
  const start = random('start');
  const processes = swarm.setup.processes.map((process) => withOffset(start, process));
  const setup: RunSetup = { ...swarm.setup, processes, settled: true };
  return { ...swarm, setup, ...(chance(start, 30) && atOnce(start, swarm)) };
}

function drawSmall(random: RandomSource, seed: number): Swarm {
  return chance(random, 30) ? drawOperated(seed) : drawSwarm(seed, chance(random, 40));
}

/**
 * Generates a large cluster. Its settings, network and clients are those of the small run with the
 * same seed.
 */
function drawLarge(random: RandomSource, seed: number, size: keyof typeof SIZES): Swarm {
  const {
    nodes: [least, most],
    timeoutsMs,
  } = SIZES[size];
  const replicasPerMaster = pick(random, [0, 1, 1, 1, 2]);
  const masters = Math.ceil((least + below(random, most - least - 1)) / (1 + replicasPerMaster));
  const nodeTimeoutMs = pick(random, timeoutsMs);
  const small = countSetup(drawSwarm(seed).setup);
  const plain = expandSetup({
    ...small,
    topology: { ...small.topology, masters, replicasPerMaster },
    config: { ...small.config, 'cluster-node-timeout': String(nodeTimeoutMs) },
  });
  const setup = overSites(plain, pick(random, [2, 3, 3, 5, 9]), pick(random, [0, 500, 5_000]));
  const nodes = setup.processes.length;
  const single = drawStorm(random, nodes, nodeTimeoutMs);
  const storm = chance(random, 60) ? afterLostSite(random, single, setup, nodeTimeoutMs) : single;
  return {
    seed,
    setup,
    nodeTimeoutMs,
    ...(chance(random, 25) ? addMachineFaults(random, storm, nodes) : storm),
  };
}

/**
 * Partitions, powers off or kills a whole site before the other faults begin, and then restores it.
 */
function afterLostSite(
  random: RandomSource,
  storm: Storm,
  setup: RunSetup,
  nodeTimeoutMs: number,
): Storm {
  const sites = nodesBySite(setup);
  const from = pick(random, sites);
  const to = sites.filter((site) => site !== from).flat();
  const [loss, back] = pick<readonly [readonly FaultInput[], readonly FaultInput[]]>(random, [
    [
      [{ type: 'link.cut', from, to, ways: 'both', clients: false }],
      [{ type: 'link.heal', fault: 'all' }],
    ],
    [
      from.map((node) => ({ type: 'host.powerCut', node })),
      from.map((node) => ({ type: 'host.powerOn', node })),
    ],
    [
      from.map((node) => ({ type: 'node.kill', node })),
      from.map((node) => ({ type: 'node.restart', node, files: 'kept' })),
    ],
  ]);
  const lostUs = below(random, nodeTimeoutMs * 1_000);
  const awayUs = 1 + below(random, nodeTimeoutMs * 4_000);
  const later = moved(storm, lostUs + awayUs);
  const inputs: readonly TimedInput[] = [
    ...loss.map((input) => ({ atUs: lostUs, input })),
    ...back.map((input) => ({ atUs: lostUs + awayUs, input })),
    ...later.inputs,
  ];
  return { ...later, inputs };
}

/** Shifts the faults so that they start in the first millisecond. */
function atOnce(random: RandomSource, storm: Storm): Storm {
  return moved(storm, below(random, 1_000) - (storm.inputs[0]?.atUs ?? 0));
}

function moved({ inputs, faultsEndUs }: Storm, byUs: number): Storm {
  return {
    inputs: inputs.map((one) => ({ ...one, atUs: one.atUs + byUs })),
    faultsEndUs: faultsEndUs + byUs,
  };
}

/** Gives some masters a small replication offset and others one beyond 32 bits. */
function withOffset(random: RandomSource, process: ProcessSetup): ProcessSetup {
  const member = process.files?.nodesConf;
  if (typeof member !== 'object' || member.replicaOf !== undefined || chance(random, 50))
    return process;
  const offset = pick(random, [1, 5_000, 2 ** 31, 2 ** 40]) + below(random, 1_000);
  return { ...process, files: { nodesConf: { ...member, offset } } };
}
