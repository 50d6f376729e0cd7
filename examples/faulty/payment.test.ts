// This test fails on purpose. ../vitest/payment.test.ts is its repaired version.
import { Redis } from 'ioredis';
import { forEachFault, startSentinel } from 'slotscope';
import { expect, test } from 'vitest';

test('a payment is credited once', { timeout: 200_000 }, async () => {
  await forEachFault(
    () => startSentinel(),
    async ({ world, during, cleanup }) => {
      const redis = new Redis({ sentinels: world.sentinels, name: world.name });
      redis.on('error', () => {});
      cleanup(() => redis.disconnect());

      await during(() => redis.incrby('balance', 10));

      expect(await redis.get('balance')).toBe('10');
    },
    { thorough: true },
  );
});
