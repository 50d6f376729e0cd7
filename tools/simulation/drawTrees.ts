/**
 * Generates random runs of standalone servers without Sentinels. An operator reconfigures replicas,
 * promotes them and runs manual failovers while servers are killed, frozen and partitioned. At the
 * end, all servers are pointed at one master.
 */
import { createRandomStreams, randomStream } from '../../src/base/random.ts';
import type { CountedSetup } from '../../src/protocol/CountedSetup.ts';
import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import { ENGINE_VERSION, type RunSetup } from '../../src/protocol/RunSetup.ts';
import type { TimedInput } from '../../src/protocol/WorldInput.ts';
import { below, chance, pick, type RandomSource } from './RandomSource.ts';
import { drawStorm, type Storm } from './drawStorm.ts';
import { drawNetwork, drawWorkload, type Swarm } from './drawSwarm.ts';

/**
 * The base interval in ms to which the gaps between faults are scaled. The time allowed for
 * convergence is ten times this value.
 */
const SCALE_MS = 2_000;
/**
 * When to send the final REPLICAOF commands. Nodes restarted at the end of the faults have normally
 * loaded their files by then; the commands are sent twice in case a node was still loading.
 */
const LAST_ORDERS_US = [6_000_000, 12_000_000];

export function drawTrees(seed: number): Swarm {
  const streams = createRandomStreams(seed);
  const random = (name: string): RandomSource => ({ streams, stream: randomStream(streams, name) });
  const shape = random('trees');
  const setup: CountedSetup = {
    engineVersion: ENGINE_VERSION,
    seed,
    scenario: 'trees',
    topology: {
      masters: 1,
      replicasPerMaster: 1 + below(shape, 5),
      emptyNodes: 0,
      start: 'formed',
      mode: 'standalone',
    },
    config: drawConfig(random('config')),
    network: drawNetwork(random('network')),
    machine: pick(shape, ['typical', 'recorded', 'free']),
    workload: drawWorkload(random('workload')),
  };
  const run = expandSetup(setup);
  const storm = drawStorm(random('storm'), run.processes.length, SCALE_MS);
  return { seed, setup: run, nodeTimeoutMs: SCALE_MS, ...addOrders(random('orders'), storm, run) };
}

function drawConfig(random: RandomSource): Record<string, string> {
  return {
    ...pick(random, [
      { 'repl-timeout': '12', 'repl-ping-replica-period': '10' },
      { 'repl-timeout': '5', 'repl-ping-replica-period': '1' },
    ]),
    'repl-backlog-size': pick(random, ['1mb', '16kb', '64kb']),
    'repl-diskless-sync': pick(random, ['yes', 'yes', 'no']),
    'repl-diskless-sync-delay': pick(random, ['0', '0', '1', '5']),
    'repl-diskless-load': pick(random, ['disabled', 'on-empty-db', 'swapdb']),
    ...(chance(random, 60) ? { save: '' } : {}),
  };
}

function addOrders(random: RandomSource, storm: Storm, { processes, hosts }: RunSetup): Storm {
  const addressOf = (node: number): string =>
    `${hosts[processes[node]?.host ?? 0]?.ip} ${processes[node]?.port}`;
  const count = processes.length;
  const drawn = Array.from({ length: 2 + below(random, 14) }, () => {
    const node = below(random, count);
    const other = addressOf((node + 1 + below(random, count - 1)) % count);
    const line = pick(random, [
      'REPLICAOF NO ONE',
      `REPLICAOF ${other}`,
      `REPLICAOF ${other}`,
      'FAILOVER TIMEOUT 2000',
      `FAILOVER TO ${other}`,
      `FAILOVER TO ${other} FORCE TIMEOUT 300`,
      'FAILOVER ABORT',
    ]);
    return order(below(random, storm.faultsEndUs), node, line);
  });
  const master = below(random, count);
  const last = LAST_ORDERS_US.flatMap((afterUs, turn) => {
    const atUs = storm.faultsEndUs + afterUs;
    const all = processes.map((_, node) => node);
    // Use new consoles, because an earlier redis-cli may still be waiting for a server that lost
    // power.
    const send = (lateUs: number, node: number, line: string): TimedInput =>
      order(atUs + lateUs, node, line, count * (turn + 1) + node);
    return [
      ...all.map((node) => send(0, node, 'FAILOVER ABORT')),
      send(1, master, 'REPLICAOF NO ONE'),
      ...all
        .filter((node) => node !== master)
        .map((node) => send(2, node, `REPLICAOF ${addressOf(master)}`)),
    ];
  });
  const inputs = [...storm.inputs, ...drawn, ...last].toSorted((a, b) => a.atUs - b.atUs);
  return { ...storm, inputs };
}

/** A console command, sent from the node's own console by default. */
function order(atUs: number, node: number, line: string, console = node): TimedInput {
  const argv = line.split(' ');
  return {
    atUs,
    input: { type: 'console.command', console, node, argv, follow: false },
  };
}
