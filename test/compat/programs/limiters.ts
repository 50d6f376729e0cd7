/**
 * Tests rate limiters with a limit of three requests. Two requests are made before the master is
 * killed and two after.
 */
import type { Options } from 'express-rate-limit';
import { RedisStore, type RedisReply } from 'rate-limit-redis';
import { RateLimiterRedis } from 'rate-limiter-flexible';
import { outcomeOf, TAG, type Program } from './Program.ts';

const WINDOW_S = 600;

export const rateLimiterFlexible: Program = {
  name: 'rate-limiter-flexible',
  async run(site) {
    const options = { keyPrefix: `${TAG}flexible`, points: 3, duration: WINDOW_S };
    const limiter = new RateLimiterRedis({ storeClient: site.connect(), ...options });
    const left = async (): Promise<number> => (await limiter.consume('ann')).remainingPoints;
    const before = [await left(), await left()];
    await site.masterDies();
    return [
      ...before,
      await left(),
      await outcomeOf(left()),
      await outcomeOf(limiter.consume('bob')),
    ];
  },
  expected: [2, 1, 0, 'refused', 'granted'],
};

/** This library loads its scripts once. The new master does not have them and replies NOSCRIPT. */
export const rateLimitRedis: Program = {
  name: 'rate-limit-redis',
  needsSentinels: true,
  async run(site) {
    const client = site.connect();
    const store = new RedisStore({
      sendCommand: (name = '', ...words) => client.call(name, ...words) as Promise<RedisReply>,
    });
    await store.init({ windowMs: WINDOW_S * 1000 } as Options);
    const hit = async (): Promise<number> => (await store.increment('ann')).totalHits;
    const before = [await hit(), await hit()];
    await site.masterDies();
    const after = [await hit(), await hit()];
    await store.resetKey('ann');
    return [...before, ...after, await hit()];
  },
  expected: [1, 2, 3, 4, 1],
};
