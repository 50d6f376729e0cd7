/** Gives a video the length that its author has chosen. A caption never gets less than its reading time. */
import { TICK_MS } from './videoTiming.ts';

/** A part of a video: a rest on a step's caption, or the playback between two steps. */
export interface VideoScene {
  readonly kind: 'rest' | 'motion';
  readonly naturalMs: number;
  /** The shortest time in which a viewer can still follow the scene. */
  readonly shortestMs: number;
}

/** The lengths that an author can choose besides the natural one. */
export const LENGTHS_S = [15, 30, 60] as const;

export function naturalLengthMs(scenes: readonly VideoScene[]): number {
  return scenes.reduce((sum, { naturalMs }) => sum + naturalMs, 0);
}

export function shortestLengthMs(scenes: readonly VideoScene[]): number {
  return scenes.reduce((sum, { shortestMs }) => sum + shortestMs, 0);
}

/**
 * Speeds up the playback for a shorter video, and lengthens the rests for a longer one.
 *
 * @returns the duration of each scene, or null if the scenes do not fit
 */
export function fitScenes(
  scenes: readonly VideoScene[],
  lengthMs: number,
): readonly number[] | null {
  if (lengthMs < shortestLengthMs(scenes)) return null;
  const isLonger = lengthMs >= naturalLengthMs(scenes);
  const parts = scenes.map(({ kind, naturalMs, shortestMs }) =>
    isLonger
      ? { baseMs: naturalMs, weight: kind === 'rest' ? naturalMs : 0 }
      : { baseMs: shortestMs, weight: naturalMs - shortestMs },
  );
  let spareTicks = (lengthMs - (isLonger ? naturalLengthMs : shortestLengthMs)(scenes)) / TICK_MS;
  let weightLeft = parts.reduce((sum, { weight }) => sum + weight, 0);
  return parts.map(({ baseMs, weight }) => {
    // Each share is taken from what is left, so that the rounding errors do not add up.
    const ticks = weight === 0 ? 0 : Math.round((spareTicks * weight) / weightLeft);
    spareTicks -= ticks;
    weightLeft -= weight;
    return baseMs + ticks * TICK_MS;
  });
}
