/**
 * Time that leaps: the world runs as fast as it goes, in steps. Between them programs get what was sent to them and may
 * answer, so that they see everything in its order; only their own timers do not leap.
 */
import type { LiveWorld } from '../host/live/LiveWorld.ts';
import type { Loop } from './Loop.ts';

const STEP_US_MIN = 1_000;
const STEP_US_MAX = 1_000_000;
/** A step is this part of the way so far: what is waited for is overshot by a twentieth at most. */
const STEP_SHARE = 20;

/**
 * @param isDone asked before each step
 * @returns µs that were leapt; null = `usMax` were, and it is not done
 */
export async function leap(
  loop: Loop,
  usMax: number,
  isDone: (world: LiveWorld) => boolean,
): Promise<number | null> {
  await loop.exchange();
  let leaptUs = 0;
  while (!loop.act(isDone)) {
    if (leaptUs >= usMax) return null;
    const stepUs = Math.min(Math.max(Math.floor(leaptUs / STEP_SHARE), STEP_US_MIN), STEP_US_MAX);
    const nextUs = Math.min(leaptUs + stepUs, usMax);
    await loop.leap(nextUs - leaptUs);
    leaptUs = nextUs;
  }
  return leaptUs;
}
