/**
 * Real client libraries discover the master through the Sentinels, write, and keep writing after it
 * is killed, without being given the new master's address.
 */
import { spawnSync } from 'node:child_process';
import { Redis } from 'ioredis';
import { createSentinel } from 'redis';
import { expect, test } from 'vitest';
import { RunningBridge } from './RunningBridge.ts';
import { runProgram } from './runProgram.ts';

const NAME = 'mymaster';

function start(): Promise<RunningBridge> {
  return RunningBridge.start({ nodes: 6, flags: ['--mode', 'sentinel', '--down-after', '1000'] });
}

function sentinelsOf(bridge: RunningBridge): { host: string; port: number }[] {
  return [3, 4, 5].map((node) => ({ host: '127.0.0.1', port: bridge.portOf(node) }));
}

/** The operations that the tests need from either library. */
interface Store {
  set(key: string, value: string): Promise<unknown>;
  get(key: string): Promise<string | null>;
}

/** Writes, waits for replication, kills the master and returns the values read afterwards. */
async function writeThroughFailover(bridge: RunningBridge, store: Store): Promise<unknown[]> {
  await store.set('before', '1');
  expect((await bridge.cli(['wait', '2', '5000'])).stdout).toBe('2\n');
  await bridge.control('kill', String(bridge.port));
  const after = (): Promise<unknown> => store.set('after', '2').catch(() => 'refused');
  await expect.poll(after, { timeout: 30_000 }).toBe('OK');
  return [await store.get('before'), await store.get('after')];
}

test('ioredis follows the master that Sentinels name', async () => {
  const bridge = await start();
  const redis = new Redis({ sentinels: sentinelsOf(bridge), name: NAME });
  redis.on('error', () => {});

  expect(await writeThroughFailover(bridge, redis)).toEqual(['1', '2']);
  expect(await redis.info('replication')).toContain('role:master');
  redis.disconnect();
  await bridge.stop();
});

test('node-redis follows the master that Sentinels name', async () => {
  const bridge = await start();
  const sentinel = createSentinel({ name: NAME, sentinelRootNodes: sentinelsOf(bridge) });
  sentinel.on('error', () => {});
  await sentinel.connect();
  const store: Store = {
    set: (key, value) => sentinel.set(key, value),
    get: (key) => sentinel.get(key),
  };

  expect(await writeThroughFailover(bridge, store)).toEqual(['1', '2']);
  await sentinel.destroy();
  await bridge.stop();
});

const PYTHON = `
import sys
import time
from redis.exceptions import RedisError
from redis.sentinel import Sentinel

ports = [int(port) for port in sys.argv[1:]]
sentinel = Sentinel([('127.0.0.1', port) for port in ports], socket_timeout=1)
master = sentinel.master_for('mymaster', socket_timeout=1)
master.set('before', '1')
master.wait(2, 5000)
old = sentinel.discover_master('mymaster')
print('killable', flush=True)
answer = None
while answer is None or sentinel.discover_master('mymaster') == old:
    try:
        answer = master.set('after', '2')
    except RedisError:
        answer = None
        time.sleep(0.1)
print(master.get('before'), master.get('after'))
`;

/** Debian's package is installed for Debian's Python, which may not be the first on the PATH. */
const PYTHONS = ['python3', '/usr/bin/python3'];

function hasRedisPy(python: string): boolean {
  return spawnSync(python, ['-c', 'import redis.sentinel']).status === 0;
}

test('redis-py follows the master that Sentinels name', async ({ skip }) => {
  const python = PYTHONS.find(hasRedisPy);
  if (python === undefined)
    return skip('redis-py is not installed (Debian: apt-get install python3-redis)');
  const bridge = await start();
  const ports = sentinelsOf(bridge).map(({ port }) => String(port));
  const { stdout } = await runProgram(python, ['-c', PYTHON, ...ports], {
    onOutput: () => void bridge.control('kill', String(bridge.port)),
  });

  expect(stdout).toMatch(/^killable\nb'1' b'2'\n$/);
  await bridge.stop();
});
