import { expect, test } from 'vitest';
import { checkRemedy } from '../../../tools/remedies/checkRemedy.ts';

/** Seeds of `npm run sim -- --remedies` that get a recommendation, each with its incident. */
const SEEDS: readonly (readonly [number, string])[] = [
  [15, 'all nodes change their addresses after slots were deleted'],
  [42, 'a master restarts empty, and its slots need MEET and then an answered cluster fix'],
  [52, 'the master is killed while every replica has priority 0'],
];

test.each(SEEDS)('seed %i: %s', (seed) => {
  expect(checkRemedy(seed)).toMatchObject({ advice: 'remedy recommended', problems: [] });
});

test('seed 13: making the Sentinels monitor a partitioned master next to a second master is no remedy', () => {
  expect(checkRemedy(13).advice).not.toBe('remedy recommended');
});
