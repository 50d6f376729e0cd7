/** Runs standalone masters and their Sentinels under random faults that affect both. */
import { expect, test } from 'vitest';
import { drawSentinels } from '../../tools/simulation/drawSentinels.ts';
import { runDrawn } from '../../tools/simulation/runSwarm.ts';

/** A long timeout, to allow for a busy machine. */
const TIMEOUT_MS = 120_000;
const SEEDS = Array.from({ length: 4 }, (_, i) => 9000 + i);

test.each(SEEDS)('no invariant breaks, seed %i', { timeout: TIMEOUT_MS }, (seed) => {
  expect(runDrawn(drawSentinels(seed)).broken).toEqual([]);
});

// Seed 12: a replica joined between two INFO polls of its master, which then failed over. Seed 369:
// an election was won with votes from a later epoch, which another master's election had raised.
test.each([12, 369])('no invariant breaks in a former false positive, seed %i', (seed) => {
  expect(runDrawn(drawSentinels(seed)).broken).toEqual([]);
});
