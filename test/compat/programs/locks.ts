/**
 * Locks and semaphores that were held when the master failed are still held, and their holders can
 * release them.
 */
import { Mutex, Semaphore } from 'redis-semaphore';
import Redlock from 'redlock';
import { outcomeOf, TAG, type Program } from './Program.ts';

/** The lock duration, which is longer than any test. */
const HELD_MS = 600_000;

export const redlock: Program = {
  name: 'redlock',
  async run(site) {
    const key = `${TAG}redlock`;
    const ann = new Redlock([site.connect()], { retryCount: 0 });
    const bob = new Redlock([site.connect()], { retryCount: 0 });
    const lock = await ann.lock(key, HELD_MS);
    const before = await outcomeOf(bob.lock(key, HELD_MS));
    await site.masterDies();
    const after = await outcomeOf(bob.lock(key, HELD_MS));
    await (await lock.extend(HELD_MS)).unlock();
    return [before, after, await outcomeOf(bob.lock(key, HELD_MS))];
  },
  expected: ['refused', 'refused', 'granted'],
};

export const redisSemaphore: Program = {
  name: 'redis-semaphore',
  async run(site) {
    const client = site.connect();
    const options = { lockTimeout: HELD_MS, acquireAttemptsLimit: 1, acquireTimeout: HELD_MS };
    const mutex = (): Mutex => new Mutex(client, `${TAG}mutex`, options);
    const seat = (): Semaphore => new Semaphore(client, `${TAG}seats`, 2, options);
    const held = [mutex(), seat(), seat()];
    const late = [mutex(), seat()];
    const tryAll = (locks: readonly (Mutex | Semaphore)[]): Promise<boolean[]> =>
      Promise.all(locks.map((lock) => lock.tryAcquire()));
    const releaseAll = (locks: readonly (Mutex | Semaphore)[]): Promise<unknown> =>
      Promise.all(locks.map((lock) => lock.release()));
    const seen = [await tryAll(held), await tryAll(late)];
    await site.masterDies();
    seen.push(await tryAll(late));
    await releaseAll(held);
    seen.push(await tryAll(late));
    await releaseAll(late);
    return seen;
  },
  expected: [
    [true, true, true],
    [false, false],
    [false, false],
    [true, true],
  ],
};
