import { Cluster, Redis } from 'ioredis';
import { startCluster, startSentinel } from 'slotscope';
import { expect, onTestFailed, onTestFinished, test } from 'vitest';

test('an order outlives ten masters', { timeout: 30_000 }, async () => {
  await using world = await startCluster({ masters: 3, replicas: 1 });
  onTestFailed(async () => console.log(await world.report()));
  const redis = new Cluster(world.nodes, { retryDelayOnFailover: 10, maxRedirections: 100 });
  onTestFinished(() => redis.disconnect());

  for (let round = 1; round <= 10; round++) {
    await redis.set('order', round);
    await world.settled(); // views agree, replicas have everything
    const master = await world.ownerOf('order');
    await world.kill(master);
    await world.advance(5_000); // a failover, without waiting for it
    expect(await redis.get('order')).toBe(String(round));
    await world.restart(master);
  }
  expect(await world.lost()).toEqual([]);
  expect(await world.atRisk()).toEqual([]);
});

test('Sentinels replace a master', async () => {
  await using world = await startSentinel();
  const redis = new Redis({ sentinels: world.sentinels, name: world.name }).on('error', () => {});
  onTestFinished(() => redis.disconnect());

  await redis.set('order', '1');
  await world.settled();
  await world.kill(await world.master());
  await world.settled(); // as long as the Sentinels need
  expect(await redis.get('order')).toBe('1');
});
