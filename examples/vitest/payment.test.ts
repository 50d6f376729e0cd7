import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { forEachFault, startSentinel } from 'slotscope';
import { expect, test } from 'vitest';

/** The payment's ID makes a second execution harmless. */
const CREDIT_ONCE = `
  if redis.call('SET', KEYS[2], 1, 'NX') then redis.call('INCRBY', KEYS[1], ARGV[1]) end
  redis.call('INCR', KEYS[2])`; // Since Redis 7.2, WAIT waits only if its connection has written.

async function credit(redis: Redis, payment: string, amount: number): Promise<void> {
  for (let attempt = 1; attempt <= 100; attempt++) {
    try {
      await redis.ping();
      const { stream } = redis;
      await redis.eval(CREDIT_ONCE, 2, 'balance', payment, amount);
      // On a new connection, WAIT would say nothing about the write.
      if ((await redis.wait(1, 500)) >= 1 && redis.stream === stream) return;
    } catch {
      // The client is reconnecting.
    }
    await sleep(100);
  }
  throw new Error(`no replica has confirmed ${payment}`);
}

test('a payment is credited once', { timeout: 200_000 }, async () => {
  await forEachFault(
    () => startSentinel(),
    async ({ world, during, cleanup }) => {
      // Without socketTimeout, ioredis waits for a frozen master for good.
      const redis = new Redis({
        sentinels: world.sentinels,
        name: world.name,
        socketTimeout: 1_500,
      });
      redis.on('error', () => {});
      cleanup(() => redis.disconnect());

      await during(() => credit(redis, 'payment:1', 10));

      expect(await redis.get('balance')).toBe('10');
    },
    // Only the operators can prevent the losses of these two faults.
    { thorough: true, accept: ['empty-restart', 'sentinel-failover'] },
  );
});
