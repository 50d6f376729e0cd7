import { createCluster } from 'redis';
import { startCluster } from 'slotscope';
import { expect, onTestFinished, test, vi } from 'vitest';

test('a partitioned master loses acknowledged writes', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  await using world = await startCluster({ nodeTimeoutMs: 15_000, timers: vi });
  const redis = createCluster({ rootNodes: world.nodes }).on('error', () => {});
  await redis.connect();
  onTestFinished(() => redis.destroy());

  await world.cut(await world.ownerOf('order')); // partition it from all other nodes
  await redis.set('order', '1');
  await world.settled();
  await world.heal();
  await world.settled();

  expect(await world.until(redis.get('order'))).toBeNull();
  expect(await world.lost()).toMatchObject([{ key: 'order', reason: 'minorityMaster' }]);
});
