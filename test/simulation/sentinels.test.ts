/** Masters without Cluster, Sentinels that watch them, and random faults that strike both. */
import { expect, test } from 'vitest';
import { drawSentinels } from '../../tools/simulation/drawSentinels.ts';
import { runDrawn } from '../../tools/simulation/runSwarm.ts';

/** On a busy machine. */
const TIMEOUT_MS = 120_000;
const SEEDS = Array.from({ length: 4 }, (_, i) => 9000 + i);

test.each(SEEDS)('no invariant breaks, seed %i', { timeout: TIMEOUT_MS }, (seed) => {
  expect(runDrawn(drawSentinels(seed)).broken).toEqual([]);
});

// 12: a replica joined between two INFOs of its master, which then was replaced. 369: an election was won by votes
// of a later epoch, which another master's election had raised.
test.each([12, 369])('nor does it where it once seemed to, seed %i', (seed) => {
  expect(runDrawn(drawSentinels(seed)).broken).toEqual([]);
});
