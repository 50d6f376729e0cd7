import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  fitScenes,
  LENGTHS_S,
  naturalLengthMs,
  shortestLengthMs,
  type VideoScene,
} from '../../../../src/content/lessons/rendering/fitScenes.ts';
import { motion, rest } from '../../../support/scenes.ts';

test('a shorter video speeds up its playback, and a longer one lengthens its rests', () => {
  const scenes = [rest(4_000), motion(13_000), rest(2_000), motion(5_000), rest(2_000)];
  expect(fitScenes(scenes, 14_000)).toEqual([4_000, 4_000, 2_000, 2_000, 2_000]);
  expect(fitScenes(scenes, 34_000)).toEqual([8_000, 13_000, 4_000, 5_000, 4_000]);
  expect(fitScenes(scenes, 9_900)).toBeNull();
});

test('fitted scenes have exactly the chosen length, in whole frames, and no caption loses time', async () => {
  const timeMs = fc.integer({ min: 0, max: 120 }).map((ticks) => ticks * 100);
  const steps = fc.array(fc.tuple(timeMs, timeMs), { maxLength: 8 });
  const check = fc.property(steps, fc.constantFrom(...LENGTHS_S), (drawn, lengthS) => {
    const later = drawn.flatMap(([wayMs, readingMs]) => [motion(wayMs), rest(2_000 + readingMs)]);
    const scenes: VideoScene[] = [rest(2_000), ...later];
    const natural = scenes.map(({ naturalMs }) => naturalMs);
    expect(fitScenes(scenes, naturalLengthMs(scenes))).toEqual(natural);
    const lengthMs = Math.max(lengthS * 1_000, shortestLengthMs(scenes));
    const durations = fitScenes(scenes, lengthMs) ?? [];
    expect(durations.reduce((sum, ms) => sum + ms, 0)).toBe(lengthMs);
    const isWrong = (ms: number, at: number): boolean =>
      ms % 100 !== 0 || ms < (scenes[at]?.shortestMs ?? Infinity);
    expect(durations.filter(isWrong)).toEqual([]);
  });
  await fc.assert(check, { seed: 1 });
});
