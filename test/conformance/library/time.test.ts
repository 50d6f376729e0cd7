/** Tests fast-forwarded time as real clients see it. */
import { createCluster, createSentinel } from 'redis';
import { expect, onTestFinished, test } from 'vitest';
import {
  startCluster,
  startSentinel,
  startServer,
} from '../../../src/node/bridge/library/index.ts';
import { clusterClient, kept, plainClient, sentinelClient } from './clients.ts';

test('ten failovers of a cluster lose nothing that had settled', async () => {
  const world = await kept(startCluster({ fastForward: true }));
  const redis = clusterClient(world);
  for (let round = 1; round <= 10; round++) {
    await redis.incr('order');
    await world.settled();
    const old = await world.ownerOf('order');
    const [successor] = await world.replicasOf(old);
    await world.kill(old);
    await world.settled();
    expect(await world.ownerOf('order')).toEqual(successor);
    expect(await redis.get('order')).toBe(String(round));
    await world.restart(old);
  }

  expect(await world.lost()).toEqual([]);
});

test('ten failovers by Sentinels lose nothing that had settled', async () => {
  const world = await kept(startSentinel({ fastForward: true }));
  const redis = sentinelClient(world);
  for (let round = 1; round <= 10; round++) {
    await redis.incr('order');
    await world.settled();
    const old = await world.master();
    await world.kill(old);
    await world.settled();
    expect(await world.ownerOf('order')).not.toEqual(old);
    expect(await redis.get('order')).toBe(String(round));
    await world.restart(old);
  }
});

test('node-redis finds the new master of a cluster, and that of Sentinels', async () => {
  const [cluster, watched] = [
    await kept(startCluster({ fastForward: true })),
    await kept(startSentinel({ fastForward: true })),
  ];
  const one = createCluster({
    rootNodes: cluster.nodes,
    topologyRefreshOnReconnectionAttemptStrategy: 10,
  }).on('error', () => {});
  const other = createSentinel({ name: watched.name, sentinelRootNodes: watched.sentinels });
  other.on('error', () => {});
  onTestFinished(() => one.destroy());
  onTestFinished(() => other.destroy());

  for (const [world, redis] of [
    [cluster, await one.connect()],
    [watched, await other.connect()],
  ] as const) {
    await redis.set('order', '1');
    await world.settled();
    const old = await world.ownerOf('order');
    await world.kill(old);
    await world.settled();
    expect(await world.until(() => redis.incr('order'), { graceMs: 60_000 })).toBeGreaterThan(1);
  }
});

test('fast-forwarding advances the clock and expires keys, and connections stay open', async () => {
  const world = await kept(startServer({ replicas: 1 }));
  const redis = plainClient(world);
  await redis.set('session', 'x', 'EX', 7_200);
  const [id, [before]] = [await redis.client('ID'), await redis.time()];

  await world.advance(3_600_000);
  expect(await redis.ttl('session')).toBeLessThanOrEqual(3_600);
  expect(await redis.get('session')).toBe('x');
  await world.advance(3_600_000);

  expect(await redis.get('session')).toBeNull();
  expect(Number((await redis.time())[0]) - Number(before)).toBeGreaterThanOrEqual(7_200);
  expect(await redis.client('ID')).toBe(id);
});

test('a client receives events during a fast-forward in order, and can react to them', async () => {
  const world = await kept(startServer({ config: { 'notify-keyspace-events': 'Ex' } }));
  const [redis, listener] = [plainClient(world), plainClient(world)];
  const received: string[] = [];
  listener.on('message', (_channel: string, key: string) => {
    if (received.push(key) === 1) void redis.set('second', '', 'EX', 100);
  });
  await listener.subscribe('__keyevent@0__:expired');
  await redis.multi().set('third', '', 'EX', 900).set('first', '', 'EX', 300).exec();

  await world.advance(1_000_000);

  expect(received).toEqual(['first', 'second', 'third']);
});

test('a client that writes continuously does not delay a failover, and every lost write is reported', async () => {
  const world = await kept(startCluster({ fastForward: true }));
  const redis = clusterClient(world);
  let [acked, isOver] = [await redis.incr('count'), false];
  const writing = (async () => {
    while (!isOver) acked = await redis.incr('count');
  })();

  await world.kill(await world.ownerOf('count'));
  await world.settled();
  const before = acked;
  await world.until(() => acked > before + 10, { graceMs: 60_000 });
  isOver = true;
  await writing;

  expect(await redis.get('count')).toBe(String(acked));
});

test('until() fast-forwards for a blocked command and for a condition', async () => {
  const world = await kept(startServer({ fastForward: true }));
  const redis = plainClient(world);
  await redis.set('lock', '1', 'EX', 1_000);

  expect(await world.until(redis.blpop('queue', 600), { withinMs: 700_000 })).toBeNull();
  const taken = world.until(() => redis.set('lock', '2', 'NX'), { withinMs: 600_000 });
  expect(await taken).toBe('OK');
  await expect(world.until(redis.lpop('lock'))).rejects.toThrow('WRONGTYPE');
});

test('until() waits for timers of the caller when the simulated time is used up', async () => {
  const world = await kept(startServer());
  let asked = 0;

  expect(await world.until(() => ++asked > 5, { withinMs: 0, graceMs: 60_000 })).toBe(true);
});

test('a condition that never holds is reported', async () => {
  const world = await kept(startCluster({ replicas: 0 }));
  const brief = { withinMs: 300, graceMs: 0 };
  const { port } = await world.ownerOf('order');
  await world.kill(port);

  await expect(world.settled()).rejects.toThrow(
    `master ${port} is unreachable and has not been replaced`,
  );
  await expect(world.until(() => null, brief)).rejects.toThrow(
    '300 ms of simulated time; the condition returned null',
  );
  await expect(world.until(() => JSON.parse('{'), brief)).rejects.toThrow('threw SyntaxError');
  await expect(world.until(new Promise(() => {}), brief)).rejects.toThrow(
    'the promise is still pending',
  );
  await expect(world.until(true as never)).rejects.toThrow('takes a function or a promise');
  await expect(world.advance(-1)).rejects.toThrow("from 0 to 86400000 (a day), not '-1'");
  await expect(world.kill(world.ownerOf('order') as never)).rejects.toThrow(
    'add the missing await',
  );
  await expect(world.kill(port)).rejects.toThrow(`node ${port} is dead`);
});
