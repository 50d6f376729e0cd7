import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  listFrames,
  motionMs,
  restMs,
  retimed,
} from '../../../../src/content/lessons/rendering/videoTiming.ts';

test('frames follow each segment at its own speed', () => {
  const segments = [
    { untilUs: 3_000_000, seconds: 0.2 },
    { untilUs: 3_000_400, seconds: 0.2 },
  ];
  const frames = listFrames(1_000_000, segments, 100);
  expect(frames.map(({ atUs }) => Math.round(atUs / 10) * 10)).toEqual([
    1_000_000, 2_000_000, 3_000_000, 3_000_200,
  ]);
  expect(frames.map(({ speed }) => speed)).toEqual([10, 10, 0.002, 0.002]);
});

test('retimed segments fill their new time, and their frames report the new speed', () => {
  const segments = retimed(
    [
      { untilUs: 1_000_000, seconds: 4 },
      { untilUs: 3_000_000, seconds: 4 },
    ],
    1_000,
  );
  expect(listFrames(0, segments, 250).map(({ speed }) => speed)).toEqual([2, 2, 4, 4]);
});

test('every frame rate fills the same length, in order, and never passes the step', async () => {
  const part = fc.record({
    us: fc.integer({ min: 1, max: 1e8 }),
    ms: fc.integer({ min: 1, max: 9_000 }),
  });
  const parts = fc.array(part, { minLength: 1, maxLength: 20 });
  const check = fc.property(parts, fc.constantFrom(50, 100), (drawn, frameMs) => {
    let untilUs = 500;
    const segments = drawn.map(({ us, ms }) => ({ untilUs: (untilUs += us), seconds: ms / 1_000 }));
    const times = listFrames(500, segments, frameMs).map(({ atUs }) => atUs);
    expect(times.length * frameMs).toBe(motionMs(segments));
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(
      times.filter((atUs) => !Number.isInteger(atUs) || atUs < 500 || atUs >= untilUs),
    ).toEqual([]);
  });
  await fc.assert(check, { seed: 1 });
});

test('a rest is no faster than subtitles in either language, and longer for a question', () => {
  expect(restMs('x'.repeat(90), false)).toBeGreaterThan((90 / 20) * 1_000);
  expect(restMs('主'.repeat(40), false)).toBeGreaterThan((40 / 9) * 1_000);
  expect(restMs('', false)).toBe(2_000);
  expect(restMs('', true)).toBe(5_000);
});
