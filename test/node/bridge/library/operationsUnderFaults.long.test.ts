/** Tests that operations neither report a false success nor do harm while something else is wrong. */
import { Redis } from 'ioredis';
import { expect, onTestFinished, test } from 'vitest';
import {
  startCluster,
  startSentinel,
  startServer,
} from '../../../../src/node/bridge/library/index.ts';
import type { Address } from '../../../../src/node/bridge/library/slotscope.d.ts';
import { kept } from '../../../conformance/library/clients.ts';

const MANUAL = { clock: 'manual', fastForward: true } as const;

async function connect({ port }: Address, password = ''): Promise<Redis> {
  const redis = new Redis({ port, host: '127.0.0.1', password, enableReadyCheck: false });
  onTestFinished(() => redis.disconnect());
  await redis.ping();
  return redis;
}

test('a manual failover that times out is an error, although an election would follow', async () => {
  const world = await kept(startCluster({ ...MANUAL, nodeTimeoutMs: 15_000 }));
  await world.pause(world.nodes[0]!);

  await expect(world.failover(world.nodes[3]!)).rejects.toThrow('manual failover timed out');
});

test('settled waits for a shutdown', async () => {
  const world = await kept(startCluster(MANUAL));

  await world.control('SIGTERM', world.nodes[0]!.port);
  await world.settled();

  expect(await world.ownerOf('b')).toEqual(world.nodes[3]);
});

test.for([6, 7])('a master with one slot is removed (seed %i)', async (seed) => {
  const world = await kept(startCluster({ ...MANUAL, seed }));
  const master = await world.addNode();
  await world.moveSlot('order', master);

  await world.removeNode(master);

  expect([world.nodes.length, await world.settled()]).toEqual([6, 0]);
});

test('nodes that are added during a partition join the majority', async () => {
  const world = await kept(startCluster(MANUAL));
  const isolated = world.nodes[0]!;
  await world.cut(isolated);

  await world.addNode();
  await world.addNode();

  expect(await world.settled()).toBe(0);
  expect(await world.command(isolated, 'CLUSTER', 'INFO')).toContain('cluster_known_nodes:6');
});

test('the roles after a failover without Sentinel survive restarts', async () => {
  const world = await kept(startServer({ ...MANUAL, replicas: 2 }));
  const [a, b, c] = world.nodes as [Address, Address, Address];

  await world.failover(b);
  await world.rollingRestart();
  expect(await world.replicasOf(b)).toEqual([a, c]);

  await world.kill(b);
  await world.failover(c, { takeover: true });
  expect(await world.replicasOf(c)).toEqual([a]);
});

test('operations avoid a partitioned Sentinel and a partitioned replica', async () => {
  const world = await kept(startSentinel(MANUAL));
  await world.cut(world.sentinels[0]!);
  await world.failover(world.nodes[2]!);
  await world.heal();
  await world.settled();

  await world.cut(world.nodes[0]!);
  await world.rollingRestart();

  expect(await world.master()).toEqual(world.nodes[1]);
});

test('adding and removing a node wait for a Sentinel failover', async () => {
  const world = await kept(startSentinel(MANUAL));
  const first = world.nodes[0]!;
  await world.kill(first);
  const added = await world.addNode();
  const second = await world.master();
  expect(await world.replicasOf(second)).toContainEqual(added);

  await world.kill(second);
  await world.removeNode(first);

  expect(await world.master()).not.toEqual(second);
  expect(await world.settled()).toBe(0);
});

test('a write that is lost to a takeover is not blamed on a partition', async () => {
  const world = await kept(startCluster(MANUAL));
  const redis = await connect(world.nodes[0]!);
  await world.latency(50);

  await world.failover(world.nodes[3]!, { takeover: true });
  await redis.set('b', '1');
  await world.settled();

  expect(await world.lost()).toMatchObject([{ key: 'b', reason: 'replacedMaster' }]);
});

test('reset cancels an operation', async () => {
  const world = await kept(startCluster(MANUAL));
  const restarted = world.rollingRestart().catch(String);

  await world.reset();

  expect(await restarted).toContain('cancelled by a reset');
  for (const node of world.nodes) expect(await world.log(node)).not.toContain('SIGTERM');
});

test('a manual clock lets WAIT finish or time out, and delivers what a script publishes', async () => {
  const world = await kept(startCluster({ ...MANUAL, sites: 2 }));
  const redis = await connect(world.nodes[0]!);
  const twice = redis.pipeline().set('b', 1).wait(1, 100).set('b', 2).wait(2, 100);
  expect((await twice.exec())?.map(([, reply]) => reply)).toEqual(['OK', 1, 'OK', 1]);

  const near = await kept(startCluster(MANUAL));
  const [publisher, subscriber] = [await connect(near.nodes[0]!), await connect(near.nodes[1]!)];
  await subscriber.subscribe('news');
  const message = new Promise((resolve) => subscriber.once('message', (_, text) => resolve(text)));
  await publisher.eval("return redis.call('publish', 'news', 'x')", 0);
  expect(await message).toBe('x');
});

test('a Sentinel password may have any characters', async () => {
  const world = await kept(startSentinel({ ...MANUAL, sentinelPassword: 'pässwörd' }));

  expect(await (await connect(world.sentinels[0]!, 'pässwörd')).ping()).toBe('PONG');
});

test('arguments that cannot be meant are refused before anything changes', async () => {
  const world = await kept(startCluster(MANUAL));
  const timers = { tick() {} };

  await expect(startServer({ clock: 'real', timers })).rejects.toThrow('cannot be combined');
  await expect(world.rollingRestart({ downMs: -1 })).rejects.toThrow('ms must be a number');
  await expect(world.command(world.nodes[0]!, 'SET', 'b', undefined as never)).rejects.toThrow(
    'word 3',
  );
  await expect(world.restart(world.nodes, { port: 27_000 })).rejects.toThrow('only one node');
});

test('a removed node is forgotten although no master is running', async () => {
  const world = await kept(startCluster(MANUAL));
  const redis = await connect(world.nodes[3]!);
  for (const master of world.nodes.slice(0, 3)) await world.kill(master);

  await world.removeNode(world.nodes[5]!);

  expect(await redis.cluster('INFO')).toContain('cluster_known_nodes:5');
});

test('a removal that fails still leaves 30 s between the resets of two Sentinels', async () => {
  const world = await kept(startSentinel(MANUAL));
  const resetMsOf = async (sentinel: Address) => {
    const resets = (await world.log(sentinel)).matchAll(/^(\S+) # \+reset-master/gm);
    return Math.round(1_000 * Number([...resets].at(-1)?.[1]));
  };
  await world.cut(world.sentinels[0]!, world.nodes[0]);

  await world.removeNode(world.nodes[2]!);

  const pauseMs = (await resetMsOf(world.sentinels[2]!)) - (await resetMsOf(world.sentinels[1]!));
  expect(pauseMs).toBeGreaterThanOrEqual(30_000);
});

test('a Sentinel failover to a partitioned replica reports how long it waited', async () => {
  const world = await kept(startSentinel(MANUAL));
  await world.cut(world.nodes[1]!);

  await expect(world.failover(world.nodes[1]!)).rejects.toThrow('within 60 s of simulated time');
});
