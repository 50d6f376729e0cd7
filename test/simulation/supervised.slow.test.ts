/** A short version of the checks that `npm run sim` makes with `--supervised`. */
import { expect, test } from 'vitest';
import '../../src/engine/lua.ts';
import { checkAvailability } from '../../tools/availability/checkAvailability.ts';
import { withSupervisor } from '../../tools/simulation/withSupervisor.ts';
import { drawSwarm } from '../../tools/simulation/drawSwarm.ts';
import { checkWrites } from '../../tools/writes/checkWrites.ts';
import { looksOf } from '../support/paths/comparePaths.ts';
import { FAST_PATHS } from '../support/paths/fastPaths.ts';
import { drawMixedRun } from '../support/paths/mixedRun.ts';

const SEEDS = [1, 2, 3, 4];

test.each([
  [1, 'an ordinary run'],
  [80, 'replicas that return as masters before any Sentinel has seen them'],
])('the stored data agrees with the status of each write, seed %i: %s', (seed) => {
  expect(checkWrites(seed, undefined, undefined, { isSupervised: true }).disagreements).toEqual([]);
});

// In seeds 1074 and 1570, the master changes while a client tries it.
test.each([...SEEDS, 1_074, 1_570])('new clients confirm the availability, seed %i', (seed) => {
  const { moments } = checkAvailability(seed, undefined, { isSupervised: true });

  expect(moments.flatMap(({ findings }) => findings)).toEqual([]);
  expect(moments.flatMap(({ confirmed }) => confirmed)).not.toEqual([]);
});

test.each(SEEDS)('without any fast path a run is the same, seed %i', (seed) => {
  const mixed = drawMixedRun(seed);
  const { setup, inputs } = withSupervisor({ ...drawSwarm(seed), ...mixed, faultsEndUs: 6e6 });
  const run = { ...mixed, setup, inputs };

  expect(looksOf(run, new Set())).toEqual(looksOf(run, new Set(FAST_PATHS)));
});
