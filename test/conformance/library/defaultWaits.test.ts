/** The library skips the timers of a connected client only if the test asks for that. */
import { once } from 'node:events';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  forEachFault,
  startSentinel,
  startServer,
} from '../../../src/node/bridge/library/index.ts';
import type {
  FaultTestRun,
  SentinelWorld,
  World,
} from '../../../src/node/bridge/library/slotscope.d.ts';
import { kept, plainClient } from './clients.ts';
import { connect } from './faultRuns.ts';

/** A failover with this timeout outlasts the test, unless its time is skipped. */
const SLOW = { downAfterMs: 600_000 };

/** The real time for which `until` waits for a condition that never holds. */
async function measureWait(world: World, withinMs: number): Promise<number> {
  const startMs = performance.now();
  await expect(world.until(() => false, { withinMs, graceMs: 0 })).rejects.toThrow(
    `${withinMs} ms of simulated time`,
  );
  return performance.now() - startMs;
}

test.for([{ clock: 'real' }, { clock: 'manual' }] as const)(
  'until() waits in real time while a client is connected, with %j',
  async (options) => {
    const world = await kept(startServer(options));
    await world.reset();
    await plainClient(world).ping();

    expect(await measureWait(world, 400)).toBeGreaterThan(350);
  },
);

test('a client that has lost its connection still counts, and one that has quit does not', async () => {
  const world = await kept(startServer());
  const redis = plainClient(world);
  await redis.ping();
  await world.kill(world);
  expect(await measureWait(world, 400)).toBeGreaterThan(350);

  await world.restart(world);
  await redis.ping();
  await Promise.all([redis.quit(), once(redis, 'end')]);

  expect(await measureWait(world, 3_600_000)).toBeLessThan(10_000);
});

test('a lock is renewed during settled(), and a long wait says once how to skip it', async () => {
  const warn = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const world = await kept(startServer({ replicas: 1, config: { 'repl-diskless-sync-delay': 7 } }));
  const redis = plainClient(world);
  await redis.set('lock', 'ann', 'PX', 4_000);
  const timer = setInterval(() => void redis.pexpire('lock', 4_000).catch(() => {}), 100);
  onTestFinished(() => clearInterval(timer));
  await world.restart(await world.replicasOf(world), { withoutFiles: true });

  expect(await world.settled()).toBeGreaterThan(5_000);

  expect(await redis.get('lock')).toBe('ann');
  expect(warn.mock.calls).toEqual([[expect.stringContaining('fastForward: true')]]);
});

describe('time is skipped', () => {
  test('by advance(), although a client is connected', async () => {
    const world = await kept(startServer());
    const redis = plainClient(world);
    await redis.set('session', 1, 'EX', 600);

    await world.advance(601_000);

    expect(await redis.get('session')).toBeNull();
  });

  test.for([true, undefined])('with fastForward: %s, or else without a client', async (skips) => {
    const world = await kept(startSentinel({ ...SLOW, fastForward: skips }));
    const master = await world.master();
    if (skips) await plainClient(master).ping();
    await world.kill(master);

    expect(await world.settled()).toBeGreaterThan(SLOW.downAfterMs);
  });
});

test.for([true, false])(
  'with thorough: %s, a client can write to the old master until a Sentinel demotes it',
  async (thorough) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    let writes = 0;
    const body = async (run: FaultTestRun<SentinelWorld>): Promise<void> => {
      const redis = connect(run);
      const timer = setInterval(() => void redis.incr('count').catch(() => {}), 100);
      run.cleanup(() => clearInterval(timer));
      await run.during(() => redis.incr('count'));
      writes = (await run.world.lost()).length;
    };

    await forEachFault(() => startSentinel({ timers: vi }), body, {
      thorough,
      only: ['partition'],
    });

    // The partition lasts about 3 s, and the client writes ten times a second.
    expect(writes > 100).toBe(thorough);
    expect(writes).toBeGreaterThan(0);
  },
);
