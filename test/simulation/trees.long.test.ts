/** Runs servers that are manually reconfigured, promoted and failed over, under random faults. */
import { expect, test } from 'vitest';
import { drawTrees } from '../../tools/simulation/drawTrees.ts';
import { runDrawn } from '../../tools/simulation/runSwarm.ts';

/** A long timeout, to allow for a busy machine. */
const TIMEOUT_MS = 120_000;
const SEEDS = Array.from({ length: 4 }, (_, i) => 7000 + i);

test.each(SEEDS)(
  'all end with the same data and history, seed %i',
  { timeout: TIMEOUT_MS },
  (seed) => {
    expect(runDrawn(drawTrees(seed)).broken).toEqual([]);
  },
);

// Seed 1245: a sub-replica had not yet learned that its master restarted from an older offset.
test('a closed replication link is ignored by the checks, seed 1245', () => {
  const lines: string[] = [];
  expect(runDrawn(drawTrees(1245), (line) => lines.push(line)).broken).toEqual([]);
  expect(lines.some((line) => line.includes(' failover.'))).toBe(true);
  expect(lines.some((line) => line.includes(' repl.continue '))).toBe(true);
});
