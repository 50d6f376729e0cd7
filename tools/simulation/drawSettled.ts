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
import { below, chance, pick, type Dice } from './Dice.ts';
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
const USUAL_SIZES: readonly Size[] = [
  ...Array.from({ length: 6 }, (): Size => 'small'),
  ...Array.from({ length: 3 }, (): Size => 'dozens'),
  'hundreds',
];

/** @param wanted the cluster size category; chosen at random if absent */
export function drawSettled(seed: number, wanted?: Size): Swarm {
  const streams = createRandomStreams(seed);
  const dice = (name: string): Dice => ({
    streams,
    stream: randomStream(streams, `settled.${name}`),
  });
  const size = wanted ?? pick(dice('size'), USUAL_SIZES);
  const swarm =
    size === 'small' ? drawSmall(dice('kind'), seed) : drawLarge(dice('shape'), seed, size);
  const start = dice('start');
  const processes = swarm.setup.processes.map((process) => withOffset(start, process));
  const setup: RunSetup = { ...swarm.setup, processes, settled: true };
  return { ...swarm, setup, ...(chance(start, 30) && atOnce(start, swarm)) };
}

function drawSmall(dice: Dice, seed: number): Swarm {
  return chance(dice, 30) ? drawOperated(seed) : drawSwarm(seed, chance(dice, 40));
}

/**
 * Generates a large cluster. Its settings, network and clients are those of the small run with the
 * same seed.
 */
function drawLarge(dice: Dice, seed: number, size: keyof typeof SIZES): Swarm {
  const {
    nodes: [least, most],
    timeoutsMs,
  } = SIZES[size];
  const replicasPerMaster = pick(dice, [0, 1, 1, 1, 2]);
  const masters = Math.ceil((least + below(dice, most - least - 1)) / (1 + replicasPerMaster));
  const nodeTimeoutMs = pick(dice, timeoutsMs);
  const small = countSetup(drawSwarm(seed).setup);
  const plain = expandSetup({
    ...small,
    topology: { ...small.topology, masters, replicasPerMaster },
    config: { ...small.config, 'cluster-node-timeout': String(nodeTimeoutMs) },
  });
  const setup = overSites(plain, pick(dice, [2, 3, 3, 5, 9]), pick(dice, [0, 500, 5_000]));
  const nodes = setup.processes.length;
  const single = drawStorm(dice, nodes, nodeTimeoutMs);
  const storm = chance(dice, 60) ? afterLostSite(dice, single, setup, nodeTimeoutMs) : single;
  return {
    seed,
    setup,
    nodeTimeoutMs,
    ...(chance(dice, 25) ? addMachineFaults(dice, storm, nodes) : storm),
  };
}

/**
 * Partitions, powers off or kills a whole site before the other faults begin, and then restores it.
 */
function afterLostSite(dice: Dice, storm: Storm, setup: RunSetup, nodeTimeoutMs: number): Storm {
  const sites = nodesBySite(setup);
  const from = pick(dice, sites);
  const to = sites.filter((site) => site !== from).flat();
  const [loss, back] = pick<readonly [readonly FaultInput[], readonly FaultInput[]]>(dice, [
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
  const lostUs = below(dice, nodeTimeoutMs * 1_000);
  const awayUs = 1 + below(dice, nodeTimeoutMs * 4_000);
  const later = moved(storm, lostUs + awayUs);
  const inputs: readonly TimedInput[] = [
    ...loss.map((input) => ({ atUs: lostUs, input })),
    ...back.map((input) => ({ atUs: lostUs + awayUs, input })),
    ...later.inputs,
  ];
  return { ...later, inputs };
}

/** Shifts the faults so that they start in the first millisecond. */
function atOnce(dice: Dice, storm: Storm): Storm {
  return moved(storm, below(dice, 1_000) - (storm.inputs[0]?.atUs ?? 0));
}

function moved({ inputs, calmAtUs }: Storm, byUs: number): Storm {
  return {
    inputs: inputs.map((one) => ({ ...one, atUs: one.atUs + byUs })),
    calmAtUs: calmAtUs + byUs,
  };
}

/** Gives some masters a small replication offset and others one beyond 32 bits. */
function withOffset(dice: Dice, process: ProcessSetup): ProcessSetup {
  const member = process.files?.nodesConf;
  if (typeof member !== 'object' || member.replicaOf !== undefined || chance(dice, 50))
    return process;
  const offset = pick(dice, [1, 5_000, 2 ** 31, 2 ** 40]) + below(dice, 1_000);
  return { ...process, files: { nodesConf: { ...member, offset } } };
}
