/** Servers that follow, promote and hand over to each other by hand, under random faults. */
import { expect, test } from 'vitest';
import { drawTrees } from '../../tools/simulation/drawTrees.ts';
import { runDrawn } from '../../tools/simulation/runSwarm.ts';

/** On a busy machine. */
const TIMEOUT_MS = 120_000;
const SEEDS = Array.from({ length: 4 }, (_, i) => 7000 + i);

test.each(SEEDS)(
  'all end with the same data and history, seed %i',
  { timeout: TIMEOUT_MS },
  (seed) => {
    expect(runDrawn(drawTrees(seed)).broken).toEqual([]);
  },
);

// 1245: a replica's replica had not heard yet that its master started anew, from an older place.
test('nor does a link that has ended count, seed 1245', () => {
  const told: string[] = [];
  expect(runDrawn(drawTrees(1245), (line) => told.push(line)).broken).toEqual([]);
  expect(told.some((line) => line.includes(' failover.'))).toBe(true);
  expect(told.some((line) => line.includes(' repl.continue '))).toBe(true);
});
