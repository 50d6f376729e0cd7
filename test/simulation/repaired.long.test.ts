/**
 * Runs every seed that has ever failed. This is a separate file so that the simulations can use two
 * cores.
 */
import { expect, test } from 'vitest';
import { runSwarm } from '../../tools/simulation/runSwarm.ts';
import { SEEDS_THAT_FAILED } from './seeds.ts';

/** A long timeout, to allow for a busy machine. */
const TIMEOUT_MS = 120_000;

test.each(SEEDS_THAT_FAILED)('regression seed %i passes: %s', { timeout: TIMEOUT_MS }, (seed) => {
  expect(runSwarm(seed).broken).toEqual([]);
});
