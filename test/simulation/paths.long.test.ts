/** Runs the check of `npm run paths` with a few seeds. */
import { expect, test } from 'vitest';
import { firstDifference, looksOf, type Look } from '../support/paths/comparePaths.ts';
import { FAST_PATHS } from '../support/paths/fastPaths.ts';
import { drawMixedRun } from '../support/paths/mixedRun.ts';
import { drawSkewedRun } from '../support/paths/skewedRun.ts';

const straight = new Map<number, Look[]>();

/** The states of a run with every fast path enabled, cached by seed. */
function looks(seed: number): Look[] {
  const known = straight.get(seed) ?? looksOf(drawMixedRun(seed), new Set());
  straight.set(seed, known);
  return known;
}

/** Seeds that once failed, each with a description of the bug. */
const REPAIRED: readonly (readonly [number, string])[] = [
  [7, 'an idle server ignored an increase of its cron frequency'],
  [49, 'a node that was waiting for a failed node’s pong missed that the node had failed'],
  [
    191,
    'a heartbeat delayed by a partition did not withdraw the failure reports that it had overtaken',
  ],
  [90, 'a pong timed by a slower clock than the gossiped timestamp delayed the next ping'],
];

test.each(REPAIRED)('regression seed %i passes: %s', (seed) => {
  expect(firstDifference(seed, FAST_PATHS, looks(seed))).toBeNull();
});

test.each([
  [2, 'a ping that was sent before a backward clock jump delayed the next ping'],
  [3, 'a packet that arrived before a backward clock jump delayed a timeout'],
  [10, 'a gossiped pong time in the future delayed the timeout of a ping'],
  [64, 'a node that had just received a failure report ignored its withdrawal'],
  [75, 'a node that had just received a failure report accepted a gossiped pong time'],
])('with skewed clocks, regression seed %i passes: %s', (seed) => {
  const run = drawSkewedRun(seed);
  expect(looksOf(run, new Set())).toEqual(looksOf(run, new Set(FAST_PATHS)));
});

test.each([2, 5, 6, 10])('without any fast path a run is the same, seed %i', (seed) => {
  expect(firstDifference(seed, FAST_PATHS, looks(seed))).toBeNull();
});

test.each([
  ['redis-8.8', 2],
  ['redis-8.8', 10],
  ['valkey-9.1', 5],
  ['valkey-9.1', 49],
] as const)('without any fast path a run on %s is the same, seed %i', (server, seed) => {
  const fast = looksOf(drawMixedRun(seed, server), new Set());

  expect(firstDifference(seed, FAST_PATHS, fast, server)).toBeNull();
});

test.each(FAST_PATHS)('without %s a run is the same', (path) => {
  expect(firstDifference(4, [path], looks(4))).toBeNull();
});
