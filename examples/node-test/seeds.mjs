import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Cluster } from 'ioredis';
import { forEachSeed, startCluster } from 'slotscope';

await test('an order survives a failover, whenever its master dies', (t) =>
  forEachSeed(10, async ({ random }) => {
    t.mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
    const world = await startCluster({ timers: t.mock.timers, replicas: 2 });
    const redis = new Cluster(world.nodes, { retryDelayOnFailover: 10 });
    t.after(() => redis.disconnect());

    await world.until(redis.set('order', '1'));
    await world.advance(random(0, 2_000));
    await world.kill(await world.ownerOf('order'));
    await world.settled();

    assert.equal(await world.until(redis.get('order')), '1');
    redis.disconnect();
    t.mock.timers.reset();
  }));
