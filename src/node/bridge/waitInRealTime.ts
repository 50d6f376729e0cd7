/** The alternative to `fastForward` that skips no time, so that the clients' real timers keep up. */
import type { LiveWorld } from '../../playback/host/live/LiveWorld.ts';
import type { Loop } from './Loop.ts';
import { monotonicMs, sleep } from './realTime.ts';

/** The polling interval grows from 1 ms to this. */
const POLL_MS_MAX = 10;

/** @returns the time waited in µs, or null if `isDone` is still false after `usMax` */
export async function waitInRealTime(
  loop: Loop,
  usMax: number,
  isDone: (world: LiveWorld) => boolean,
): Promise<number | null> {
  const startMs = monotonicMs();
  await loop.exchange();
  for (let polls = 1; ; polls++) {
    // This rejects if the simulation has been closed.
    await loop.fastForward(0);
    const waitedUs = Math.floor((monotonicMs() - startMs) * 1_000);
    if (loop.act(isDone)) return polls === 1 ? 0 : waitedUs;
    if (waitedUs >= usMax) return null;
    await sleep(Math.min(polls, POLL_MS_MAX, (usMax - waitedUs) / 1_000));
  }
}
