/** A short version of the checks that `npm run sim` and `npm run paths` make with `--versions`. */
import { expect, test } from 'vitest';
import '../../src/engine/lua.ts';
import { checkAvailability } from '../../tools/availability/checkAvailability.ts';
import { checkWrites } from '../../tools/writes/checkWrites.ts';
import { firstDifference, looksOf } from '../support/paths/comparePaths.ts';
import { FAST_PATHS } from '../support/paths/fastPaths.ts';
import { drawMixedRun } from '../support/paths/mixedRun.ts';

const VERSIONS = { changesVersions: true };

test.each([
  [4, 'a command that is skipped while an AOF is loaded stays in that file'],
  [16, 'the only node with a skipped write loses its slot'],
  [30_652, 'a replica rejects a migrated list, and then finds nothing to move from it'],
  [30_674, 'the target of an atomic migration loses power, but an old replica has a file'],
  [30_687, 'only Valkey can read a file, whose slot has moved since'],
])('the stored data agrees with the status of each write, seed %i: %s', (seed) => {
  expect(checkWrites(seed, undefined, undefined, VERSIONS).disagreements).toEqual([]);
});

test.each([1, 2, 3])('new clients confirm the availability, seed %i', (seed) => {
  const { moments } = checkAvailability(seed, undefined, VERSIONS);

  expect(moments.flatMap(({ findings }) => findings)).toEqual([]);
  expect(moments.flatMap(({ confirmed }) => confirmed)).not.toEqual([]);
});

// In seed 17, a replica resumes its master's stream in the middle of a command.
test.each([1, 2, 17])('without any fast path a run is the same, seed %i', (seed) => {
  const fast = looksOf(drawMixedRun(seed, 'versions'), new Set());

  expect(firstDifference(seed, FAST_PATHS, fast, 'versions')).toBeNull();
});
