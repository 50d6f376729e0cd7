/**
 * Generates random runs of standalone masters monitored by Sentinels. Kills, partitions, pauses and
 * power cuts hit both servers and Sentinels, and there are occasional manual failovers.
 */
import { createRandomStreams, randomStream } from '../../src/base/random.ts';
import type { CountedSetup } from '../../src/protocol/CountedSetup.ts';
import { isSentinel } from '../../src/protocol/deployment.ts';
import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import { ENGINE_VERSION, type RunSetup } from '../../src/protocol/RunSetup.ts';
import type { TimedInput } from '../../src/protocol/WorldInput.ts';
import { below, chance, pick, type RandomSource } from './RandomSource.ts';
import { drawStorm, type Storm } from './drawStorm.ts';
import { drawNetwork, drawWorkload, type Swarm } from './drawSwarm.ts';

/**
 * Time allowed for convergence after the faults, as a multiple of failover-timeout. A Sentinel
 * corrects any misconfigured node within one failover-timeout plus a few rounds of INFO.
 */
const FAILOVER_TIMEOUTS_OF_REST = 5;

export function drawSentinels(seed: number): Swarm {
  const streams = createRandomStreams(seed);
  const random = (name: string): RandomSource => ({ streams, stream: randomStream(streams, name) });
  const shape = random('sentinels');
  const count = pick(shape, [1, 2, 3, 3, 3, 3, 4, 5, 5]);
  const masters = pick(shape, [1, 1, 1, 2]);
  const replicasPerMaster = pick(shape, [1, 2, 2, 2, 3]);
  const downAfterMs = pick(shape, [500, 1_000, 2_000, 5_000]);
  const failoverTimeoutMs = pick(shape, [3_000, 6_000, 10_000]);
  const quorum = chance(shape, 70) ? Math.floor(count / 2) + 1 : 1 + below(shape, count);
  const machine = pick(shape, ['typical', 'recorded', 'free'] as const);
  const parallelSyncs = pick(shape, [1, 1, 5]);
  const setup: CountedSetup = {
    engineVersion: ENGINE_VERSION,
    seed,
    scenario: 'sentinels',
    topology: {
      masters,
      replicasPerMaster,
      emptyNodes: 0,
      start: 'formed',
      mode: 'standalone',
      sentinels: { count, quorum, downAfterMs, failoverTimeoutMs, parallelSyncs },
    },
    config: drawConfig(random('config')),
    network: drawNetwork(random('network')),
    machine,
    workload: drawWorkload(random('workload')),
  };
  const run = expandSetup(setup);
  const storm = drawStorm(random('storm'), run.processes.length, downAfterMs);
  return {
    seed,
    setup: run,
    nodeTimeoutMs: downAfterMs,
    ...addOrders(random('orders'), storm, run),
    restMs: failoverTimeoutMs * FAILOVER_TIMEOUTS_OF_REST,
  };
}

function drawConfig(random: RandomSource): Record<string, string> {
  const config: Record<string, string> = {
    ...pick(random, [
      { 'repl-timeout': '30', 'repl-ping-replica-period': '10' },
      { 'repl-timeout': '12', 'repl-ping-replica-period': '10' },
      { 'repl-timeout': '5', 'repl-ping-replica-period': '1' },
    ]),
    'repl-backlog-size': pick(random, ['1mb', '16kb', '64kb']),
    'repl-diskless-sync': pick(random, ['yes', 'yes', 'no']),
    'repl-diskless-sync-delay': pick(random, ['5', '0', '1']),
  };
  if (chance(random, 60)) config['save'] = '';
  if (chance(random, 15)) {
    config['min-replicas-to-write'] = '1';
    config['min-replicas-max-lag'] = pick(random, ['1', '2', '10']);
  }
  return config;
}

/**
 * Adds SENTINEL FAILOVER commands to a quarter of the runs. The commands are spaced so that their
 * failovers do not overlap, because two concurrent failovers may use the same epoch.
 */
function addOrders(random: RandomSource, storm: Storm, { processes }: RunSetup): Storm {
  if (!chance(random, 25)) return storm;
  const sentinels = processes.flatMap((process, node) => (isSentinel(process) ? [node] : []));
  const argv = ['SENTINEL', 'FAILOVER', 'mymaster'];
  const order: TimedInput = {
    atUs: below(random, storm.faultsEndUs),
    input: {
      type: 'console.command',
      console: 0,
      node: pick(random, sentinels),
      argv,
      follow: false,
    },
  };
  const inputs = [...storm.inputs, order].toSorted((a, b) => a.atUs - b.atUs);
  return { ...storm, inputs };
}
