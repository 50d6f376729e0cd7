/** Tests the manual clock, fake timers and `forEachSeed`, with real clients. */
import { pbkdf2 } from 'node:crypto';
import { Cluster, Redis } from 'ioredis';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  forEachSeed,
  startCluster,
  startServer,
} from '../../../../src/node/bridge/library/index.ts';
import type { World } from '../../../../src/node/bridge/library/slotscope.d.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { kept, plainClient } from '../../../conformance/library/clients.ts';
import { HostBench } from '../../../support/hostBench.ts';

const timeOf = async (world: World) => (await world.status()).timeMs;

function fakeTimers(): void {
  vi.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date'],
  });
  onTestFinished(() => void vi.useRealTimers());
}

test('a manual clock moves only for fast-forwards, writes and commands that wait @costly', async () => {
  const world = await kept(startServer({ clock: 'manual', replicas: 1, fastForward: true }));
  const [master, replica] = world.nodes.map((node) => plainClient(node)) as [Redis, Redis];
  const startMs = await timeOf(world);

  for (let read = 0; read < 50; read++) await master.get('a');
  await world.advance(1_500);
  expect(await timeOf(world)).toBe(startMs + 1_500);

  for (let write = 1; write <= 50; write++) {
    await master.set('a', write);
    expect(await replica.get('a')).toBe(String(write));
  }
  expect(await timeOf(world)).toBe(startMs + 1_505);
  expect(await master.wait(1, 0)).toBe(1);
  expect(await master.eval('for i = 1, 1e5 do end return 1', 0)).toBe(1);
  expect(await world.until(master.blpop('queue', 30))).toBeNull();
});

test('a message reaches a subscriber on another node without a fast-forward', async () => {
  const world = await kept(startCluster({ clock: 'manual' }));
  const [publisher, subscriber] = world.nodes.map((node) => plainClient(node)) as [Redis, Redis];
  await subscriber.subscribe('news');
  const received = new Promise((resolve) => subscriber.on('message', (_, text) => resolve(text)));

  await publisher.publish('news', 'hello');

  expect(await received).toBe('hello');
});

test('one seed gives one history, whatever else a client sends in the background', async () => {
  const historyWith = async (pings: number): Promise<string> => {
    const world = await kept(
      startCluster({ fastForward: true, clock: 'manual', seed: 7, replicas: 2 }),
    );
    const redis = new Cluster(world.nodes, { retryDelayOnFailover: 1 }).on('error', () => {});
    onTestFinished(() => redis.disconnect());
    await redis.set('k', 1);
    for (let sent = 0; sent < pings; sent++) await redis.ping();
    await world.kill(await world.ownerOf('k'));
    const tookMs = await world.settled();
    await redis.set('k', 2);
    const first = world.nodes[0]!.port;
    const log = await world.log(await world.ownerOf('k'));
    return `${tookMs} ${log}`.replaceAll(/\b[23]\d{4}\b/g, (port) => `${Number(port) - first}`);
  };

  const [quiet, ...others] = [await historyWith(0), await historyWith(7), await historyWith(40)];

  expect(quiet).toContain('Failover election won');
  expect(others).toEqual([quiet, quiet]);
});

test('fake timers move with the world, and replies arrive between their steps', async () => {
  fakeTimers();
  const world = await kept(startServer({ timers: vi }));
  const redis = new Redis({ port: world.port, commandTimeout: 100 }).on('error', () => {});
  onTestFinished(() => redis.disconnect());
  const results: string[] = [];
  setInterval(
    () =>
      void redis
        .ping()
        .catch(String)
        .then((reply) => results.push(reply)),
    1_000,
  );
  const [startMs, worldMs] = [Date.now(), await timeOf(world)];

  await world.advance(3_500);
  await world.pause(world);
  await world.until(() => results.length === 4);

  expect(results).toEqual(['PONG', 'PONG', 'PONG', 'Error: Command timed out']);
  expect(Date.now() - startMs).toBe((await timeOf(world)) - worldMs);
});

test('fake timers wait for a name lookup that a busy thread pool delays', async () => {
  fakeTimers();
  const world = await kept(startServer({ timers: vi }));
  for (let thread = 0; thread < 4; thread++) pbkdf2('', '', 100_000, 32, 'sha256', () => {});
  const redis = new Redis({ host: 'localhost', port: world.port, commandTimeout: 100 });
  onTestFinished(() => redis.disconnect());

  expect(await world.until(redis.ping())).toBe('PONG');
});

test('timers that cannot be advanced are refused', async () => {
  await expect(startServer({ timers: true as never })).rejects.toThrow('timers must be vi');
  await expect(startServer({ timers: vi, ownProcess: true })).rejects.toThrow('with ownProcess');
  await expect(startServer({ clock: 'fake' as never })).rejects.toThrow('real, manual');
});

test('forEachSeed seeds and closes each world, and explains the first failure', async () => {
  const seen: [World, number, number][] = [];
  const body: Parameters<typeof forEachSeed>[1] = async ({ seed, random }) => {
    const world = await startServer({ clock: 'manual' });
    seen.push([world, (await world.status()).seed, random(0, 1e6)]);
    if (seed === 3) await world.kill(world).then(() => Promise.reject(new Error('no order')));
  };

  await expect(forEachSeed(5, body)).rejects.toThrow(
    /^seed 3 failed: no order\n\n.*\[3\].*\n\nState: Writes .* A is down[^]*#s2\./,
  );
  await forEachSeed([2], body);

  expect(seen.map(([, seed]) => seed)).toEqual([1, 2, 3, 2]);
  expect(new Set(seen.map(([, , number]) => number)).size).toBe(3);
  await expect(seen[0]?.[0].status()).rejects.toThrow('closed');
  await expect(forEachSeed(0, body)).rejects.toThrow('a number of seeds');
});

test('the link of a manual clock replays the same history, with its operations', async () => {
  const world = await kept(startCluster({ clock: 'manual', fastForward: true }));
  await plainClient(await world.ownerOf('k')).set('k', 1);
  await world.moveSlot('k', await world.addNode());
  await world.failover(world.nodes[3]!);
  const [, link = ''] = (await world.link()).split('#');

  const opened = new HostBench(engineApi).get('run.openLink', { link });

  expect(opened).toMatchObject({ shared: { isSameState: true } });
});
