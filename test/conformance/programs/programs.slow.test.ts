/**
 * Runs published lock, rate limiter, queue and socket.io libraries concurrently on the same
 * servers, and kills the master midway. The results must be the same on real servers and on the
 * bridge.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { RealClient } from '../RealServer.ts';
import type { Servers } from '../../compat/programs/Servers.ts';
import { TAG, type Client, type Program } from '../../compat/programs/Program.ts';
import { installCompat } from '../../support/installCompat.ts';

installCompat();
const { beeQueue } = await import('../../compat/programs/beeQueue.ts');
const { ignoreUnawaitedCommands } =
  await import('../../compat/programs/ignoreUnawaitedCommands.ts');
const { rateLimiterFlexible, rateLimitRedis } = await import('../../compat/programs/limiters.ts');
const { redisSemaphore, redlock } = await import('../../compat/programs/locks.ts');
const { bull, bullmq, nodeResque } = await import('../../compat/programs/queues.ts');
const { clusterServers, sentinelServers } = await import('../../compat/programs/Servers.ts');
const { socketIo } = await import('../../compat/programs/socketIo.ts');

const PROGRAMS: readonly Program[] = [
  redlock,
  redisSemaphore,
  rateLimiterFlexible,
  rateLimitRedis,
  nodeResque,
  bull,
  beeQueue,
  bullmq,
  socketIo,
];
const IN_CLUSTERS = PROGRAMS.filter(({ needsSentinels }) => needsSentinels !== true);

/** Kills the master once its replicas are in sync. */
async function killInSync(servers: Servers): Promise<void> {
  const client = await RealClient.open(servers.masterPort);
  const replicas = String(servers.replicas);
  const [, synced] = await client.send([
    ['SET', `${TAG}mark`, '1'],
    ['WAIT', replicas, '60000'],
  ]);
  client.close();
  expect(synced).toBe(`:${replicas}\r\n`);
  await servers.killMaster();
}

/**
 * Starts the programs, and kills the master once each has signalled readiness or failed. Returns
 * each program's result.
 */
function runAll(
  servers: Servers,
  programs: readonly Program[],
  clients: Client[],
): Map<Program, Promise<unknown>> {
  const connect = (protocol?: 2 | 3): Client => {
    const client = servers.connect(protocol);
    client.on('error', () => {});
    clients.push(client);
    return client;
  };
  const readiness: (() => void)[] = [];
  const allReady = programs.map(() => new Promise<void>((resolve) => readiness.push(resolve)));
  const death = Promise.all(allReady).then(() => killInSync(servers));
  const run = async (program: Program, isReady = (): void => {}): Promise<unknown> => {
    const masterDies = (): Promise<void> => {
      isReady();
      return death;
    };
    const outcome = await program.run({ connect, masterDies }).catch((thrown: unknown) => thrown);
    isReady();
    return outcome;
  };
  return new Map(programs.map((program, at) => [program, run(program, readiness[at])]));
}

ignoreUnawaitedCommands();

describe.each([
  ['real', 'Sentinels', sentinelServers, PROGRAMS],
  ['simulated', 'Sentinels', sentinelServers, PROGRAMS],
  ['real', 'Cluster', clusterServers, IN_CLUSTERS],
  ['simulated', 'Cluster', clusterServers, IN_CLUSTERS],
] as const)('%s servers with %s', (side, _mode, start, programs) => {
  const clients: Client[] = [];
  let servers: Servers;
  let outcomes: Map<Program, Promise<unknown>>;
  beforeAll(async () => {
    servers = await start(side);
    outcomes = runAll(servers, programs, clients);
  });
  afterAll(async () => {
    for (const client of clients) client.disconnect();
    await servers.stop();
  });

  test.each(programs)('$name does its job through a failover', async (program) => {
    expect(await outcomes.get(program)).toEqual(program.expected);
  });
});
