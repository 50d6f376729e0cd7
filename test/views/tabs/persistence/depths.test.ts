import { expect, test } from 'vitest';
import { SECOND_US } from '../../../../src/base/timeUnits.ts';
import {
  bestSurvivor,
  axisPositionOf,
  readDepth,
  spanOf,
} from '../../../../src/views/tabs/persistence/depths.ts';

/**
 * The fields of a row are: node, whether it has an append-only file, the times up to which writes
 * are executed, written and durable, the writes missing after a stop, a kill and a power failure,
 * the fsync policy, and the fsync times.
 */
const master = readDepth([
  0,
  1,
  9 * SECOND_US,
  9 * SECOND_US,
  8 * SECOND_US,
  0,
  0,
  30,
  1,
  7 * SECOND_US,
]);
const replica = readDepth([1, 1, 9 * SECOND_US, 9 * SECOND_US, 8.5 * SECOND_US, 0, 0, 12, 2]);

test('a row is read by its fields', () => {
  expect(master).toEqual({
    node: 0,
    hasAof: true,
    executedUs: 9 * SECOND_US,
    writtenUs: 9 * SECOND_US,
    durableUs: 8 * SECOND_US,
    afterStop: 0,
    afterKill: 0,
    afterPowerCut: 30,
    policy: 'everysec',
    syncsUs: [7 * SECOND_US],
  });
  expect(replica.policy).toBe('no');
});

test('the axis is as long as the oldest end needs, and a minute at most', () => {
  const endingAt = (seconds: number) => [{ ...master, durableUs: seconds * SECOND_US }];
  expect(spanOf(endingAt(99), 100 * SECOND_US)).toBe(3);
  expect(spanOf(endingAt(95), 100 * SECOND_US)).toBe(9);
  expect(spanOf(endingAt(75), 100 * SECOND_US)).toBe(30);
  expect(spanOf(endingAt(0), 100 * SECOND_US)).toBe(60);
  expect([0, 98.5, 100].map((at) => axisPositionOf(at * SECOND_US, 100 * SECOND_US, 3))).toEqual([
    0, 0.5, 1,
  ]);
});

test('the best survivor lacks the fewest writes, and the master wins ties', () => {
  expect(bestSurvivor([master, replica])).toBe(replica);
  expect(bestSurvivor([master, { ...replica, afterPowerCut: 30 }])).toBe(master);
  expect(bestSurvivor([])).toBeUndefined();
});
