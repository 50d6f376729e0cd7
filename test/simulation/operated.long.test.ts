/**
 * Runs random clusters with slot migrations, crashes and manual failovers under random faults, plus
 * every seed that has failed.
 */
import { expect, test } from 'vitest';
import { fnv1a } from '../../src/base/fnv.ts';
import { drawMoved, drawOperated } from '../../tools/simulation/drawOperated.ts';
import { runDrawn } from '../../tools/simulation/runSwarm.ts';
import { OPERATED_SEEDS_THAT_FAILED } from './seeds.ts';

/** A long timeout, to allow for a busy machine. */
const TIMEOUT_MS = 120_000;
const SEEDS = Array.from({ length: 8 }, (_, i) => 9_000 + i);

test.each(OPERATED_SEEDS_THAT_FAILED)(
  'regression seed %i passes: %s',
  { timeout: TIMEOUT_MS },
  (seed) => {
    expect(runDrawn(drawOperated(seed)).broken).toEqual([]);
  },
);

test('a new master that comes back empty and hands its slots over has lost the keys', () => {
  const swarm = drawOperated(48);
  const { faultsEndUs, nodeTimeoutMs } = swarm;
  const restart = { type: 'node.restart', node: 3, files: 'kept', address: 'new' } as const;
  const inputs = [...swarm.inputs, { atUs: faultsEndUs + 4_000 * nodeTimeoutMs, input: restart }];
  inputs.sort((a, b) => a.atUs - b.atUs);

  expect(runDrawn({ ...swarm, inputs }).broken).toEqual([]);
});

test('no invariant breaks, slots move, and what is left open can be closed', () => {
  const results = SEEDS.map((seed) => runDrawn(drawOperated(seed)));
  const sum = (of: (result: (typeof results)[number]) => number): number =>
    results.reduce((total, result) => total + of(result), 0);

  expect(results.flatMap(({ broken }) => broken)).toEqual([]);
  expect(sum(({ movedSlots }) => movedSlots)).toBeGreaterThan(100);
  expect(sum(({ closedSlots }) => closedSlots)).toBeGreaterThan(0);
}, 600_000);

test('nodes that come back at other addresses are found again', () => {
  const results = SEEDS.map((seed) => runDrawn(drawMoved(seed)));

  expect(results.flatMap(({ broken }) => broken)).toEqual([]);
}, 600_000);

test("a seed's run never changes, because seeds are cited", () => {
  const drawn = Array.from({ length: 200 }, (_, at) => drawOperated(at + 1).inputs);

  expect(fnv1a(JSON.stringify(drawn))).toBe(2886045074);
});
