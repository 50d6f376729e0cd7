/**
 * Generates a random run for the availability check: any mode, server and kind of fault, with
 * message faults, commands that make a node reject clients, and workloads that send little or nothing.
 */
import { SECOND_US } from '../../src/base/timeUnits.ts';
import { hasSlots, holdsData } from '../../src/protocol/deployment.ts';
import type { NodeMessageType } from '../../src/protocol/faults/messageTypes.ts';
import type { WorkloadSetup } from '../../src/protocol/RunSetup.ts';
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import type { TimedInput, WorldInput } from '../../src/protocol/WorldInput.ts';
import { adding, randomSourceOf, withPasswords } from '../simulation/drawFaults.ts';
import { drawInRotation, type SwarmGenerator } from '../simulation/drawInRotation.ts';
import { drawMoved, drawOperated } from '../simulation/drawOperated.ts';
import { drawSentinels } from '../simulation/drawSentinels.ts';
import { drawStrain } from '../simulation/drawStrain.ts';
import { drawSwarm, type Swarm } from '../simulation/drawSwarm.ts';
import { drawTrees } from '../simulation/drawTrees.ts';
import { drawMoments } from '../simulation/haltSwarm.ts';
import { below, chance, pick, type RandomSource } from '../simulation/RandomSource.ts';
import { withNewerFeatures } from '../simulation/withNewerFeatures.ts';
import { withSupervisor } from '../simulation/withSupervisor.ts';
import { withVersions, type Extras } from '../simulation/withVersions.ts';
import { serversOfSeed } from '../simulation/drawServer.ts';

/** Their number is not a multiple of the number of servers, so that every pair occurs. */
const GENERATORS: readonly SwarmGenerator[] = [
  drawOperated,
  drawSentinels,
  drawTrees,
  (seed) => drawSwarm(seed, true),
  drawSentinels,
  drawTrees,
  drawMoved,
  drawStrain,
];

const WORKLOADS: readonly Partial<WorkloadSetup>[] = [
  {},
  { clients: 0 },
  { clients: 1, ratePerSecond: 1, pipeline: 1 },
  { clients: 1, ratePerSecond: 1, pipeline: 1, readPercent: 0 },
  { clients: 2, ratePerSecond: 10, pipeline: 1, readPercent: 100 },
];

/** Commands that can make a node reject clients, each with the command that undoes it, if any. */
const DISRUPTIONS: readonly (readonly string[])[] = [
  ['CLIENT PAUSE 1500 WRITE'],
  ['CLIENT PAUSE 1500 ALL'],
  ['DEBUG SLEEP 1.5'],
  ['CONFIG SET maxmemory 100', 'CONFIG SET maxmemory 0'],
  ['CONFIG SET maxmemory 100 maxmemory-policy allkeys-lru', 'CONFIG SET maxmemory 0'],
  ['CONFIG SET min-replicas-to-write 2', 'CONFIG SET min-replicas-to-write 0'],
  ['CONFIG SET replica-serve-stale-data no'],
  ['CONFIG SET protected-mode yes', 'CONFIG SET protected-mode no'],
  ['ACL SETUSER default -set', 'ACL SETUSER default +set'],
];
const CLUSTER_DISRUPTIONS: readonly (readonly string[])[] = [
  ['CONFIG SET cluster-announce-port 1', 'CONFIG SET cluster-announce-port 0'],
  ['CLUSTER DELSLOTS 5'],
];
const MESSAGES: readonly NodeMessageType[] = [
  'vote',
  'vote-request',
  'fail',
  'pong',
  'down-reply',
  'replicaof',
  'psync',
];
/** Greater than the console IDs of the other generators. */
const FIRST_CONSOLE = 5_000;
const RANDOM_MOMENTS = 7;

export function drawAvailabilityRun(
  seed: number,
  wanted?: ServerName,
  { isSupervised, changesVersions }: Extras = {},
): Swarm {
  const servers = serversOfSeed(seed);
  const server = wanted ?? servers[seed % servers.length];
  const plain = withNewerFeatures(drawInRotation(GENERATORS, seed, server));
  const watched = isSupervised ? withSupervisor(plain) : plain;
  const drawn = changesVersions ? withVersions(watched) : watched;
  const random = randomSourceOf(drawn, 'availability');
  const swarm = chance(random, 10) ? withPasswords(drawn) : drawn;
  const workload = { ...swarm.setup.workload, ...pick(random, WORKLOADS) };
  const config = { ...swarm.setup.config, 'enable-debug-command': 'yes' };
  const more = Array.from({ length: 4 }, (_, at) =>
    chance(random, 50) ? drawDisruption(random, swarm, at) : [drawMessageFault(random, swarm)],
  );
  return adding({ ...swarm, setup: { ...swarm.setup, workload, config } }, more.flat());
}

/** Random moments, and one shortly after each command that may make a node reject clients. */
export function drawCheckedMoments(swarm: Swarm): readonly number[] {
  const random = randomSourceOf(swarm, 'moments');
  const afterCommands = swarm.inputs
    .filter(({ input }) => input.type === 'console.command' && input.console >= FIRST_CONSOLE)
    .map(({ atUs }) => atUs + below(random, 2 * SECOND_US));
  return [...drawMoments(swarm, RANDOM_MOMENTS), ...afterCommands].toSorted((a, b) => a - b);
}

function drawDisruption(random: RandomSource, swarm: Swarm, at: number): readonly TimedInput[] {
  const { setup, faultsEndUs } = swarm;
  const node = pick(
    random,
    [...setup.processes.keys()].filter((one) => holdsData(setup.processes[one])),
  );
  const lines = pick(random, [...DISRUPTIONS, ...(hasSlots(setup) ? CLUSTER_DISRUPTIONS : [])]);
  const fromUs = below(random, faultsEndUs);
  const lastsUs = below(random, 5 * SECOND_US);
  return lines.map((line, step) => ({
    atUs: fromUs + step * lastsUs,
    input: {
      type: 'console.command',
      console: FIRST_CONSOLE + at,
      node,
      argv: line.split(' '),
      follow: false,
    },
  }));
}

function drawMessageFault(random: RandomSource, { setup, faultsEndUs }: Swarm): TimedInput {
  const nodes = [...setup.processes.keys()];
  const fault = { from: nodes, to: nodes, message: pick(random, MESSAGES) };
  const input: WorldInput = chance(random, 50)
    ? { type: 'message.lose', ...fault }
    : { type: 'message.delay', ...fault, delayUs: 1_000 + below(random, 3 * SECOND_US) };
  return { atUs: below(random, faultsEndUs), input };
}
