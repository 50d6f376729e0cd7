/**
 * Runs a few dozen random clusters under random faults. `repaired.long.test.ts` runs every seed that has
 * ever failed.
 */
import { expect, test } from 'vitest';
import { fnv1a } from '../../src/base/fnv.ts';
import { drawSwarm } from '../../tools/simulation/drawSwarm.ts';
import { drawStrain } from '../../tools/simulation/drawStrain.ts';
import { runDrawn, runSwarm } from '../../tools/simulation/runSwarm.ts';

/** A long timeout, to allow for a busy machine. */
const TIMEOUT_MS = 120_000;
const FROM = 9000;
const SEEDS = Array.from({ length: 24 }, (_, i) => FROM + i);

test.each(SEEDS)('no invariant breaks, seed %i', { timeout: TIMEOUT_MS }, (seed) => {
  expect(runSwarm(seed).broken).toEqual([]);
});

test.each(SEEDS.slice(0, 8))(
  'no invariant breaks with full and slow disks and clock jumps, seed %i',
  { timeout: TIMEOUT_MS },
  (seed) => {
    expect(runSwarm(seed, true).broken).toEqual([]);
  },
);

test.each(SEEDS.slice(0, 4))(
  'no invariant breaks with slow replicas and small backlogs, seed %i',
  { timeout: TIMEOUT_MS },
  (seed) => {
    expect(runDrawn(drawStrain(seed)).broken).toEqual([]);
  },
);

test('a seed draws the same run every time', { timeout: TIMEOUT_MS }, () => {
  expect(drawSwarm(7)).toEqual(drawSwarm(7));
  expect(runSwarm(7)).toEqual(runSwarm(7));
});

test('the faults that a seed draws never change: seeds are cited', () => {
  const drawn = Array.from({ length: 200 }, (_, at) => drawSwarm(at + 1).inputs);

  expect(fnv1a(JSON.stringify(drawn))).toBe(2307486770);
});
