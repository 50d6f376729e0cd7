import { Cluster, Redis } from 'ioredis';
import { startCluster, startSentinel } from 'slotscope';
import { expect, onTestFailed, onTestFinished, test, vi } from 'vitest';

test('an order survives ten failovers', { timeout: 30_000 }, async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  await using world = await startCluster({ masters: 3, replicas: 1, timers: vi });
  onTestFailed(async () => console.log(await world.report()));
  const redis = new Cluster(world.nodes, { retryDelayOnFailover: 10, maxRedirections: 100 });
  onTestFinished(() => redis.disconnect());

  for (let round = 1; round <= 10; round++) {
    await world.until(redis.set('order', round));
    await world.settled(); // all nodes agree and all replicas are in sync
    const master = await world.ownerOf('order');
    await world.kill(master);
    await world.advance(5_000); // the failover and the client's timers
    expect(await world.until(redis.get('order'))).toBe(String(round));
    await world.restart(master);
  }
  expect(await world.lost()).toEqual([]);
  expect(await world.atRisk()).toEqual([]);
});

test('Sentinels fail over a dead master', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  await using world = await startSentinel({ timers: vi });
  const redis = new Redis({ sentinels: world.sentinels, name: world.name }).on('error', () => {});
  onTestFinished(() => redis.disconnect());

  await world.until(redis.set('order', '1'));
  await world.settled();
  await world.kill(await world.master());
  await world.settled(); // fast-forward until the failover has finished
  expect(await world.until(redis.get('order'))).toBe('1');
});
