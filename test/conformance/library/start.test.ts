/** Tests starting and closing simulated deployments through the library. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  startCluster,
  startSentinel,
  startServer,
} from '../../../src/node/bridge/library/index.ts';
import { OpenBridge } from '../../../src/node/bridge/OpenBridge.ts';
import { parseOptions } from '../../../src/node/bridge/parseOptions.ts';
import { inFreeBlock } from '../../../src/node/bridge/PortBlock.ts';
import { asked, openSocket } from '../bridge/rawSocket.ts';
import { clusterClient, kept, plainClient, sentinelClient } from './clients.ts';

test.each([2_000, 60_000])('a cluster is ready at once, with a node timeout of %i', async (ms) => {
  const world = await kept(startCluster({ masters: 4, replicas: 2, nodeTimeoutMs: ms }));

  for (const node of world.nodes) {
    const ranges = await plainClient(node).cluster('SLOTS');
    expect(ranges.map((range) => range.length - 2)).toEqual([3, 3, 3, 3]);
  }
  const master = plainClient(await world.ownerOf('é{订单}'));
  expect(await master.set('é{订单}', '1')).toBe('OK');
  expect(await master.wait(2, 0)).toBe(2);
  expect(await master.config('GET', 'maxmemory')).toEqual(['maxmemory', '0']);
});

test('Sentinels know all instances and the password from the start', async () => {
  const world = await kept(startSentinel({ password: 'pä ss', failoverTimeoutMs: 9_000 }));

  for (const sentinel of world.sentinels) {
    const reply = String(await plainClient(sentinel).call('SENTINEL', 'MASTER', world.name));
    expect(reply).toContain('num-slaves,2,num-other-sentinels,2,quorum,2,failover-timeout,9000');
  }
  expect(await plainClient(await world.master(), { password: 'pä ss' }).wait(2, 0)).toBe(2);
});

test('concurrent worlds have separate ports, and keep those of stopped nodes', async () => {
  const worlds = await Promise.all(Array.from({ length: 40 }, () => kept(startServer())));
  await Promise.all(worlds.map((world) => world.kill(world)));
  const later = await Promise.all(Array.from({ length: 100 }, () => kept(startServer())));
  await Promise.all(worlds.map((world) => world.restart(world)));

  expect(new Set([...worlds, ...later].map(({ port }) => port)).size).toBe(140);
});

test('ports that are in use are skipped', async () => {
  const tried: number[] = [];
  const [world, block] = await inFreeBlock(1, async (port) => {
    if (tried.push(port) === 1) await occupy(port);
    const parsed = parseOptions(['--mode=standalone', `--port=${port}`]);
    if (parsed.kind !== 'options') throw new Error(parsed.kind);
    return OpenBridge.open(parsed.options, { log: () => {}, isInTestProcess: true });
  });
  world.close();
  block.close();

  expect(world.ready).toEqual([String(tried.at(-1))]);
  expect(tried.length).toBeGreaterThan(1);
});

async function occupy(port: number): Promise<void> {
  const other = createServer().listen(port, '127.0.0.1');
  onTestFinished(() => void other.close());
  await once(other, 'listening');
}

test('a start that fails leaves no port open', async () => {
  const first = await startCluster();
  const [port = 0, taken = 0] = first.nodes.map((node) => node.port);
  await first.close();
  await occupy(taken);

  await expect(startCluster({ port })).rejects.toThrow(`port ${taken} on 127.0.0.1 is in use`);
  await expect(openSocket(port)).rejects.toThrow('ECONNREFUSED');
  await expect(openSocket(port + 5)).rejects.toThrow('ECONNREFUSED');
});

test('at the end of its block a world ends its connections, and still reports', async () => {
  const started = await startServer();
  const socket = await openSocket(started.port);
  {
    await using world = started;
    expect(await asked(socket, 'PING\r\n')).toBe('+PONG\r\n');
    await world.pause(world);
  }

  await once(socket.resume(), 'close');
  await expect(openSocket(started.port)).rejects.toThrow('ECONNREFUSED');
  await expect(started.advance(1)).rejects.toThrow('this world is closed');
  expect(await started.report()).toMatch(/A paused[^]*Ready to accept connections[^]*#s2\./);
  await started.close();
});

test('waiting on a world that gets closed fails with an error', async () => {
  const world = await startCluster();
  const waiting = [world.advance(86_400_000), world.until(() => false, { graceMs: 1e6 })];
  const outcomes = Promise.allSettled(waiting);
  await world.close();

  expect(String((await outcomes).map((one) => 'reason' in one && one.reason))).toBe(
    'Error: slotscope: this world is closed,Error: slotscope: this world is closed',
  );
});

test('fake timers of a test do not stop its world', async () => {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const world = await kept(startServer());
  const socket = await openSocket(world.port);

  expect(await asked(socket, 'BLPOP queue 0.01\r\n')).toBe('*-1\r\n');
  expect(await world.until(() => asked(socket, 'TIME\r\n'))).toMatch(/^\*2\r\n\$10\r\n/);
});

test.each([
  [() => startCluster({ masters: 0 }), "masters must be a whole number from 1 to 1000, not '0'"],
  [() => startCluster({ replica: 1 } as never), 'no option replica, did you mean replicas?'],
  [() => startServer({ masters: 2 } as never), 'there is no option masters'],
  [() => startServer(6379 as never), 'options must be an object'],
  [() => startSentinel({ quorum: 4 }), 'quorum must be a whole number from 1 to 3'],
  [() => startServer({ config: { maxmemory: 'much' } }), 'maxmemory'],
  [() => startServer({ config: { port: 1 } }), 'config port: use port instead'],
  [
    () => startServer({ replicas: 1, config: { requirepass: 'x' } }),
    'the password option sets both',
  ],
  [() => startServer({ replicas: 1, config: { 'repl-diskless-sync-delay': 999 } }), 'not in sync'],
])('invalid options are rejected: %#', async (start, text) => {
  await expect(start()).rejects.toThrow(text);
});

test('reset() restores the initial world on the same ports, at the current real time', async () => {
  const world = await kept(startCluster());
  const [nodes, redis] = [world.nodes, clusterClient(world)];
  await redis.set('order', '1');
  const [a, b, c] = nodes.map(({ port }) => port) as [number, number, number];
  await world.restart(a, { port: a + 6 });
  await world.restart(b, { port: a });
  await world.kill(c);
  await world.latency(50);
  await world.forceError('*', 'ERR no', { times: Infinity });
  await world.advance(600_000);
  expect(world.nodes.map(({ port }) => port).slice(0, 3)).toEqual([a + 6, a, c]);

  await world.reset();

  expect(world.nodes).toEqual(nodes);
  expect(await world.status()).toMatchObject({
    latencyMs: 0.025,
    nodes: nodes.map(() => ({ state: 'up', clusterState: 'ok' })),
  });
  expect(await redis.get('order')).toBeNull();
  expect(await world.lost()).toEqual([]);
  await expect(openSocket(a + 6)).rejects.toThrow('ECONNREFUSED');
  const [seconds] = await plainClient(await world.ownerOf('order')).time();
  expect(Number(seconds)).toBeLessThanOrEqual(Date.now() / 1_000 + 1);
});

test('Sentinels are not in TILT after a reset, and fail over again', async () => {
  const world = await kept(startSentinel({ fastForward: true }));
  const redis = sentinelClient(world);
  for (let round = 0; round < 2; round++) {
    expect(await world.settled({ withinMs: 0 })).toBe(0);
    await redis.incr('count');
    await world.kill(await world.master());
    await world.settled();
    expect(await redis.get('count')).toBe('1');
    await world.reset();
  }
});
