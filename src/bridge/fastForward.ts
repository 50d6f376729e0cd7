/**
 * Fast-forwards the simulation in steps, as fast as possible. Between steps, clients receive what
 * was sent to them and can respond, so they see all events in order. The clients' own timers are
 * not fast-forwarded.
 */
import type { LiveWorld } from '../host/live/LiveWorld.ts';
import type { Loop } from './Loop.ts';

const STEP_US_MIN = 1_000;
const STEP_US_MAX = 1_000_000;
/**
 * Each fast-forward step is 1/20 of the time skipped so far, so the simulation overshoots the
 * awaited event by at most 5 %.
 */
const STEP_SHARE = 20;

/**
 * @param isDone checked before each step
 * @returns the time skipped in µs, or null if `isDone` is still false after `usMax`
 */
export async function fastForward(
  loop: Loop,
  usMax: number,
  isDone: (world: LiveWorld) => boolean,
): Promise<number | null> {
  await loop.exchange();
  let skippedUs = 0;
  while (!loop.act(isDone)) {
    if (skippedUs >= usMax) return null;
    const stepUs = Math.min(Math.max(Math.floor(skippedUs / STEP_SHARE), STEP_US_MIN), STEP_US_MAX);
    const nextUs = Math.min(skippedUs + stepUs, usMax);
    await loop.fastForward(nextUs - skippedUs);
    skippedUs = nextUs;
  }
  return skippedUs;
}
