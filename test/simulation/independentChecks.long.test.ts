/** A few seeds of `npm run sim -- --writes` and `--availability`, which the gate has time for. */
import { expect, test } from 'vitest';
import { checkAvailability } from '../../tools/availability/checkAvailability.ts';
import { checkWrites } from '../../tools/writes/checkWrites.ts';

test('the counts of lost writes agree with the stored keys', () => {
  const results = [1, 2, 3, 4, 5, 6].map((seed) => checkWrites(seed));

  expect(results.flatMap(({ disagreements }) => disagreements)).toEqual([]);
  expect(results.some(({ repaired }) => repaired.lost > 0)).toBe(true);
});

test.each([
  [16, 'a cluster'],
  [17, 'a Sentinel deployment'],
  [18, 'a replication tree'],
  [4_901_712, 'only one of 20 nodes knows the correct address of a master'],
])('new clients confirm the availability, seed %i: %s', (seed) => {
  const { moments } = checkAvailability(seed);

  expect(moments.flatMap(({ findings }) => findings)).toEqual([]);
  expect(moments.flatMap(({ confirmed }) => confirmed)).toContain('available');
});
