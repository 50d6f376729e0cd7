/** Tests what the library says about lag, about scripts and about clients that wait. */
import { expect, test } from 'vitest';
import { startSentinel, startServer } from '../../../src/node/bridge/library/index.ts';
import { kept, plainClient, sentinelClient } from './clients.ts';

test('lag() loses a write with its master, and lost() names every key that a script wrote', async () => {
  const world = await kept(startSentinel({ fastForward: true }));
  const redis = sentinelClient(world);
  await world.lag(30_000);
  await redis.eval(
    "redis.call('INCR', KEYS[1]) redis.call('HSET', 'job:1', 'a', 1) redis.call('INCR', KEYS[1]) redis.call('DEL', 'none')",
    1,
    'id',
  );
  await expect(world.settled({ withinMs: 100 })).rejects.toThrow(
    'replication to it is delayed by 30000 ms',
  );
  expect(await world.report()).toContain('\nreplication delay 30000 ms\n');
  await world.kill(await world.master());
  await world.lag(0);
  await world.settled();

  expect(await world.lost()).toMatchObject([
    { key: 'id', keys: ['id', 'job:1'], reason: 'asyncReplication' },
  ]);
  expect(await world.report()).toContain('"eval", which changed "id" "job:1": its master stopped');
});

test('lag() can delay one replica, and refuses a master', async () => {
  const world = await kept(startServer({ replicas: 2, clock: 'manual' }));
  const [master, slow] = world.nodes.map(({ port }) => port) as [number, number];
  const keys = async (): Promise<number[]> => (await world.status()).nodes.map((node) => node.keys);
  await world.lag(500, slow);
  await plainClient(world).set('a', '1');

  await world.advance(400);
  expect(await keys()).toEqual([1, 0, 1]);
  await world.lag(0);
  await world.advance(1);
  expect(await keys()).toEqual([1, 1, 1]);
  await expect(world.lag(5, master)).rejects.toThrow('is not a running replica');
  await expect(world.lag(-1)).rejects.toThrow('from 0 to 60000 ms');
});

test('explain() and until() name a client that still waits for a replaced master', async () => {
  const world = await kept(startSentinel({ fastForward: true }));
  const redis = sentinelClient(world);
  await redis.ping();
  expect(await world.waiting()).toEqual([]);
  const { port } = await world.master();
  await world.pause(port);
  const reply = redis.set('order', 'secret').catch(() => {});
  await world.settled();
  const text = `A client is waiting for the reply to SET "order" from A (port ${port}), which is frozen.`;

  expect(await world.waiting()).toMatchObject([
    { command: 'SET', key: 'order', port, reason: 'paused', text },
  ]);
  await expect(world.until(reply, { withinMs: 100, graceMs: 0 })).rejects.toThrow(text);
  await world.close();
  expect(await world.explain()).toContain(text);
});

test('a blocked command is found behind answered ones, and a password is never shown', async () => {
  const world = await kept(startServer({ fastForward: true, clock: 'manual' }));
  const [first, second] = [plainClient(world), plainClient(world)];
  await Promise.all([first.ping(), second.ping()]);
  void first.pipeline().set('a', '1').wait(1, 0).exec();
  await world.until(async () => (await world.waiting()).length === 1);
  expect(await world.waiting()).toMatchObject([{ command: 'WAIT', reason: 'blocked' }]);

  await world.cut(world, 'clients');
  second.auth('hunter2').catch(() => {});
  await world.advance(10);

  expect((await world.waiting())[1]).toMatchObject({
    command: 'AUTH',
    key: null,
    reason: 'partitioned',
  });
  expect(JSON.stringify(await world.waiting())).not.toContain('hunter2');
});
