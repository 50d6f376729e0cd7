import { expect, test } from 'vitest';
import { playThreeWays } from './randomRun.ts';

test.each(Array.from({ length: 4 }, (_, at) => 1 + at))(
  'seed %i has one history, also when restored or rebuilt',
  (seed) => {
    const { straight, ...others } = playThreeWays(seed);
    expect(others).toEqual({ restored: straight, rebuilt: straight });
  },
);
