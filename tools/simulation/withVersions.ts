/** Makes the nodes of a random run change their server when they restart. */
import { SECOND_US } from '../../src/base/timeUnits.ts';
import type { RunSetup } from '../../src/protocol/RunSetup.ts';
import { profileNamed } from '../../src/protocol/servers/profiles.ts';
import type { WorldInput } from '../../src/protocol/WorldInput.ts';
import { adding, randomSourceOf } from './drawFaults.ts';
import type { Swarm } from './drawSwarm.ts';
import { below, chance, type RandomSource } from './RandomSource.ts';
import { drawServer } from './drawServer.ts';

/** The features that a random run has only on request. */
export interface Extras {
  readonly isSupervised?: boolean;
  readonly changesVersions?: boolean;
}

type Run = Pick<Swarm, 'seed' | 'setup' | 'inputs' | 'faultsEndUs'>;

export function withVersions<R extends Run>(run: R): R {
  const random = randomSourceOf(run, 'versions');
  const nodes = run.setup.processes.length;
  const inputs = run.inputs.map(({ atUs, input }) => ({ atUs, input: upgraded(random, input) }));
  const more = Array.from({ length: 2 + below(random, 4) }, () => ({
    atUs: 3 * SECOND_US + below(random, run.faultsEndUs - 3 * SECOND_US),
    input: drawUpgrade(random, below(random, nodes)),
  }));
  return adding({ ...run, setup: withOwnServers(random, run.setup), inputs }, more);
}

/** Only the directives of Redis 7.0 are sure to be accepted by the other servers. */
export function withOwnServers(random: RandomSource, setup: RunSetup): RunSetup {
  if ((setup.server ?? 'redis-7.0') !== 'redis-7.0' || chance(random, 50)) return setup;
  const processes = setup.processes.map((one) => ({ ...one, server: drawServer(random) }));
  return { ...setup, processes };
}

/** Turns some restarts and rollouts into changes of the server. */
export function upgraded(random: RandomSource, input: WorldInput): WorldInput {
  if (input.type === 'rollout.start') return { ...input, server: drawServer(random) };
  const isUpgrade = input.type === 'node.restart' && input.files === 'kept' && chance(random, 60);
  return isUpgrade ? { ...input, ...drawUpgrade(random, input.node) } : input;
}

/** A crash, after which the node starts as any server. */
export function drawUpgrade(random: RandomSource, node: number): WorldInput {
  const server = drawServer(random);
  const isRelaxed = profileNamed(server).rules.rdb.relaxed !== 'none' && chance(random, 40);
  return {
    type: 'node.restart',
    node,
    server,
    files: chance(random, 25) ? 'dataLost' : 'kept',
    ...(chance(random, 70) && { config: 'repaired' }),
    ...(isRelaxed && { directives: '--rdb-version-check relaxed' }),
  };
}
