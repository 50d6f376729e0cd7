/**
 * A single requestAnimationFrame loop for the whole page. Panels register a draw callback and
 * unregister it when hidden. Other code must not start its own animation loop.
 */
import type { FrameView } from '../../protocol/Frame.ts';
import { notify } from '../notices.ts';
import { frames } from './link.ts';

export interface Draw {
  /**
   * @param timeMs the animation clock
   * @param serial changes whenever `frame` is a new frame
   */
  (frame: FrameView | null, timeMs: number, serial: number): void;
}

const draws = new Set<Draw>();
/**
 * Draw callbacks that have thrown an error. Each callback's error is reported once, not on every
 * frame. A panel may replace its callback, so the last error is not reported again either.
 */
const reported = new WeakSet<Draw>();
let lastError: string | null = null;
let handle = 0;

/** @returns a function that unregisters the callback */
export function onFrame(draw: Draw): () => void {
  draws.add(draw);
  if (handle === 0) handle = requestAnimationFrame(turn);
  return () => draws.delete(draw);
}

function turn(timeMs: number): void {
  handle = draws.size > 0 ? requestAnimationFrame(turn) : 0;
  for (const draw of draws) {
    try {
      draw(frames.latest, timeMs, frames.serial);
    } catch (thrown) {
      // Catch the error here, because React error boundaries do not cover animation frame callbacks
      // and the remaining panels must still be drawn.
      report(draw, thrown);
    }
  }
}

function report(draw: Draw, thrown: unknown): void {
  if (reported.has(draw)) return;
  reported.add(draw);
  const text = thrown instanceof Error ? thrown.message : String(thrown);
  if (text === lastError) return;
  lastError = text;
  reportError(thrown);
  notify('problem', 'bad', { text }, text);
}

/**
 * Registers a per-frame callback that needs only the animation clock.
 *
 * @returns a function that unregisters the callback
 */
export function onTick(draw: (timeMs: number) => void): () => void {
  return onFrame((_frame, timeMs) => draw(timeMs));
}
