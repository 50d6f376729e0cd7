import { expect, test } from 'vitest';
import { checkOperations } from '../../../tools/operations/checkOperations.ts';

test.each([1, 2, 3, 4, 5, 6])(
  'the random operations of seed %i end, and damage nothing',
  (seed) => {
    const { problems, events } = checkOperations(seed);

    expect(problems).toEqual([]);
    expect(events.length).toBeGreaterThan(2);
  },
);

test('a Sentinel client that reads from its former master writes to the new one', () => {
  expect(checkOperations(1432).problems).toEqual([]);
});

test('repeating an operation repairs NOREPLICAS after a replica migration in Valkey', () => {
  const { problems, events } = checkOperations(1238);

  expect(events).toContain('operations failed without faults');
  expect(problems).toEqual([]);
});

test('a master is removed only after go-redis has refreshed its slot map', () => {
  expect(checkOperations(1962).problems).toEqual([]);
});
