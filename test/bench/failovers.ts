/**
 * Benchmarks a test of ten failovers with ioredis, against the library and against six real
 * servers: `node scripts/runNode.mjs test/bench/failovers.ts [library|real]`.
 */
import { strictEqual } from 'node:assert';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Cluster } from 'ioredis';
import { startCluster } from '../../src/node/bridge/library/index.ts';
import { runProgram } from '../conformance/bridge/runProgram.ts';
import { freePorts } from '../../tools/realServers/freePorts.ts';
import { RealNode } from '../conformance/cluster/RealNode.ts';
import '../../src/simulator/engine/lua.ts';

/** Typical settings for making real servers fail over quickly in a test. */
const FASTEST = { 'cluster-node-timeout': '500', 'repl-diskless-sync-delay': '0' };

interface Deployment {
  readonly ports: readonly number[];
  /**
   * Waits until the replica is in sync, kills the master of the key `order`, waits for the failover
   * and restarts the old master.
   */
  failOver(): Promise<void>;
  close(): Promise<void>;
}

async function library(): Promise<Deployment> {
  const world = await startCluster({ config: FASTEST, fastForward: true });
  return {
    ports: world.nodes.map(({ port }) => port),
    async failOver() {
      await world.settled();
      const master = await world.ownerOf('order');
      await world.kill(master);
      await world.settled();
      await world.restart(master);
    },
    close: () => world.close(),
  };
}

async function real(): Promise<Deployment> {
  const [first, folder] = [await freePorts(6), mkdtempSync(join(tmpdir(), 'slotscope-'))];
  const ports = Array.from({ length: 6 }, (_, at) => first + at);
  const scene = {
    server: 'redis-7.0',
    directives: { ...FASTEST, 'cluster-enabled': 'yes' },
  } as const;
  const nodes = ports.map((port) => new RealNode(port, join(folder, String(port)), scene));
  const close = async (): Promise<void> => {
    await Promise.all(nodes.map((node) => node.kill()));
    rmSync(folder, { recursive: true });
  };
  await Promise.all(nodes.map((node) => node.start()));
  const addresses = ports.map((port) => `127.0.0.1:${port}`);
  const create = ['--cluster', 'create', ...addresses, '--cluster-replicas', '1', '--cluster-yes'];
  await runProgram('redis-cli', create);
  const answers = (of: readonly RealNode[], ...words: string[]) =>
    Promise.all(of.map(async (node) => (await node.ask([words]))[0] ?? ''));
  const isOk = async (of: readonly RealNode[]) =>
    (await answers(of, 'CLUSTER', 'INFO')).every((info) => info.includes('cluster_state:ok'));
  const ownerAmong = async (of: readonly RealNode[]) =>
    of[(await answers(of, 'EXISTS', 'order')).findIndex((answer) => answer.startsWith(':'))];
  const isSettled = async () =>
    isCopied(await answers(nodes, 'INFO', 'replication')) &&
    (await answers(nodes, 'CLUSTER', 'NODES')).every(isWhole) &&
    isOk(nodes);
  await poll(isSettled);
  const failOver = async (): Promise<void> => {
    await poll(isSettled);
    const master = await poll(() => ownerAmong(nodes));
    await master.kill();
    const others = nodes.filter((node) => node !== master);
    await poll(async () => (await ownerAmong(others)) !== undefined && isOk(others));
    await master.start();
  };
  return { ports, failOver, close };
}

/**
 * Whether all three replication links are up, with the same replication ID and offset at both ends.
 */
function isCopied(infos: readonly string[]): boolean {
  const places = infos.map((info) => info.match(/master_repl(id|_offset):\w+/g)?.join());
  return (
    new Set(places).size === 3 && infos.filter((one) => one.includes('status:up')).length === 3
  );
}

function isWhole(table: string): boolean {
  return !table.includes('fail') && table.split('slave').length === 4;
}

async function poll<T>(find: () => Promise<T | false | undefined>): Promise<T> {
  for (;;) {
    const found = await find();
    if (found !== false && found !== undefined) return found;
    await setTimeout(20);
  }
}

async function timed<T>(name: string, work: () => Promise<T>): Promise<T> {
  const [startMs, before] = [performance.now(), process.cpuUsage()];
  const result = await work();
  const { user, system } = process.cpuUsage(before);
  const [wall, cpu] = [(performance.now() - startMs) / 1e3, (user + system) / 1e6];
  console.log(`${name}: ${wall.toFixed(2)} s, ${cpu.toFixed(2)} s of this process's CPU`);
  return result;
}

for (const [name, start] of Object.entries({ library, real })) {
  if ((process.argv[2] ?? name) !== name) continue;
  const deployment = await timed(`${name}, start`, start);
  const nodes = deployment.ports.map((port) => ({ host: '127.0.0.1', port }));
  const redis = new Cluster(nodes, { retryDelayOnFailover: 10, maxRedirections: 100 });
  try {
    await timed(`${name}, ten failovers`, async () => {
      for (let round = 1; round <= 10; round++) {
        await redis.set('order', round);
        await deployment.failOver();
        strictEqual(await redis.get('order'), String(round));
      }
    });
  } finally {
    redis.disconnect();
    await deployment.close();
  }
}
