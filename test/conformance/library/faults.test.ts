/** Tests each of the library's faults as a real client experiences it. */
import { expect, test } from 'vitest';
import { startCluster, startServer } from '../../../src/node/bridge/library/index.ts';
import { lineOf, spawnPackagedBridge } from '../bridge/RunningBridge.ts';
import { asked, openSocket } from '../bridge/rawSocket.ts';
import { runProgram } from '../bridge/runProgram.ts';
import { clusterClient, kept, plainClient } from './clients.ts';

test('a partitioned master loses the writes that it accepted, and lost() lists them', async () => {
  const world = await kept(startCluster({ fastForward: true, nodeTimeoutMs: 60_000 }));
  const redis = clusterClient(world);
  await redis.set('订单', 'old');
  await world.settled();
  const master = await world.ownerOf('订单');
  await world.cut(master);
  await redis.set('订单', 'new');
  await world.settled();
  expect(await world.atRisk()).toMatchObject([{ key: '订单', reason: 'atRisk' }]);
  expect(await world.lost()).toEqual([]);
  await world.heal();
  await world.settled();

  expect(await redis.get('订单')).toBe('old');
  expect(await world.atRisk()).toEqual([]);
  expect(await world.lost()).toMatchObject([
    { key: '订单', command: ['set', '订单', 'new'], port: master.port, reason: 'minorityMaster' },
  ]);
});

test('scripts run, and one whose write is lost is named', async () => {
  const world = await kept(startCluster({ fastForward: true, nodeTimeoutMs: 60_000 }));
  const script = "return redis.call('incr', KEYS[1])";
  const redis = clusterClient(world);
  const master = await world.ownerOf('count');
  await world.cut(master, await world.replicasOf(master));
  expect(await redis.eval(script, 1, 'count')).toBe(1);
  await world.kill(master);
  await world.settled();

  expect(await redis.eval(script, 1, 'count')).toBe(1);
  expect(await world.lost()).toMatchObject([
    { key: 'count', command: ['eval', script, '1', 'count'] },
  ]);
});

test('pause, power and clock', async () => {
  const world = await kept(
    startServer({ fastForward: true, config: { appendonly: 'yes', appendfsync: 'always' } }),
  );
  const redis = plainClient(world);
  await redis.set('session', '1', 'EX', 86_400 * 30);
  let answer: string | null = null;

  await world.pause(world);
  const reading = redis.get('session').then((value) => (answer = value));
  await world.advance(10_000);
  expect(answer).toBeNull();
  await world.resume(world);
  expect(await reading).toBe('1');

  await world.powerOff(world);
  expect((await world.status()).nodes[0]?.state).toBe('off');
  await world.powerOn(world);
  expect(await world.until(redis.get('session'), { graceMs: 60_000 })).toBe('1');

  await world.clock(world, 86_400_000 * 31);
  expect(await redis.get('session')).toBeNull();
  await world.clock(world, 'right');
});

test('disks, and a restart with directives', async () => {
  const world = await kept(startServer({ config: { appendonly: 'yes' } }));
  const redis = plainClient(world);
  await world.disk(world, 'full');
  await expect(redis.save()).rejects.toThrow('ERR');
  await world.disk(world, 'free');
  await world.disk(world, { slowMs: 1 });
  await redis.set('order', '1');
  await world.kill(world);
  await world.disk(world, { tearBytes: 3 });

  await world.restart(world, { config: { 'aof-load-truncated': 'no' } });
  await world.advance(1_000);
  expect(await world.log(world, 3)).toContain('Unexpected end of file');
  await world.restart(world, { withoutFiles: true, config: { save: '60 1' } });
  expect(await redis.config('GET', 'save')).toEqual(['save', '60 1']);
});

test('faults between a client and its node: silence, lost replies, latency and resets', async () => {
  const world = await kept(startServer({ fastForward: true }));
  const redis = plainClient(world);
  const answers: number[] = [];
  await redis.ping();
  const incr = (): Promise<number> => redis.incr('count').then((count) => answers.push(count));

  await world.cut(world, 'clients');
  const held = incr();
  await world.advance(10_000);
  expect([answers, (await world.status()).nodes[0]?.keys]).toEqual([[], 0]);
  await world.heal();
  await world.until(held);

  // The command reaches the server, but its reply is dropped, so ioredis sends it again on its next
  // connection.
  await world.cut(world, 'clients', { oneWay: true });
  const twice = incr();
  expect(await world.disconnect()).toBe(1);
  await world.heal();
  await world.until(twice, { graceMs: 60_000 });
  expect(answers).toEqual([1, 3]);

  await world.latency(60_000, world, 'clients');
  const late = incr();
  await world.advance(61_000);
  expect(answers).toEqual([1, 3]);
  await world.advance(60_000);
  await late;
  expect((await world.status()).faults).toMatchObject([{ addedMs: 60_000, withClients: true }]);
});

test('an injected error reaches the client', async () => {
  const world = await kept(startCluster());
  const redis = clusterClient(world);
  const node = await world.ownerOf('order');
  await world.forceError('SET', 'OOM no room', { times: 2, key: 'order', node });

  expect(await redis.set('{order}2', '1')).toBe('OK');
  await expect(redis.set('order', '1')).rejects.toThrow('OOM no room');
  await expect(redis.set('order', '1')).rejects.toThrow('OOM no room');
  expect(await redis.set('order', '1', 'NX')).toBe('OK');
});

test('the command line finds free ports, and its control port has the same commands', async () => {
  const child = await spawnPackagedBridge(['--port', '0', '--control-port', '0']);
  try {
    const [, first = '', control = ''] =
      /^ready (\d+)(?: \d+){5} control=(\d+)$/.exec(await lineOf(child, /^ready .*$/m)) ?? [];
    const order = async (...words: string[]): Promise<string> =>
      (await runProgram('redis-cli', ['-p', control, ...words])).stdout.trim();

    expect(await order('owner', 'b')).toBe(first);
    expect(await order('kill', first)).toBe('OK');
    expect(await order('settled')).toBe('OK');
    expect(JSON.parse(await order('json', 'owner', 'b'))).toMatchObject({ port: +first + 3 });
    expect(await order('advance', '60000')).toBe('OK');
    expect(await order('reset')).toBe('OK');
    expect(await asked(await openSocket(+first), 'GET b\r\n')).toBe('$-1\r\n');
    expect(await order('json', 'lost')).toBe('[]');
  } finally {
    child.kill('SIGINT');
  }
});
