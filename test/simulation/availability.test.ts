import { expect, test } from 'vitest';
import { checkAvailability } from '../../tools/availability/checkAvailability.ts';

/** One cluster, one Sentinel deployment and one replication tree, each on another server. */
test.each([8, 9, 10])('new clients confirm the availability observer, seed %i', (seed) => {
  const { moments } = checkAvailability(seed);

  expect(moments.flatMap(({ findings }) => findings)).toEqual([]);
  expect(moments.flatMap(({ confirmed }) => confirmed)).toContain('available');
});
