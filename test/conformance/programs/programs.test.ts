/**
 * Runs published lock, rate limiter, queue and socket.io libraries concurrently on the same
 * servers, and kills the master midway. The results must be the same on real servers and on the
 * bridge.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { RealClient } from '../RealServer.ts';
import { beeQueue } from './beeQueue.ts';
import { ignoreUnawaitedCommands } from './ignoreUnawaitedCommands.ts';
import { rateLimiterFlexible, rateLimitRedis } from './limiters.ts';
import { redisSemaphore, redlock } from './locks.ts';
import { TAG, type Client, type Program } from './Program.ts';
import { bull, bullmq, nodeResque } from './queues.ts';
import { clusterServers, sentinelServers, type Servers } from './Servers.ts';
import { socketIo } from './socketIo.ts';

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
