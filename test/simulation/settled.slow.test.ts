/**
 * Runs clusters that start in a converged state, from one node to hundreds, under random faults.
 */
import { expect, test } from 'vitest';
import { checkInputs } from '../../src/formats/validation/checkInput.ts';
import { checkSetup } from '../../src/formats/validation/checkSetup.ts';
import { drawSettled } from '../../tools/simulation/drawSettled.ts';
import { runDrawn } from '../../tools/simulation/runSwarm.ts';

/** A long timeout, to allow for a busy machine. */
const TIMEOUT_MS = 120_000;

test.each([
  ['small', 1],
  ['small', 2],
  ['small', 3],
  ['dozens', 1],
  ['dozens', 2],
  ['hundreds', 1],
] as const)('no invariant is broken: %s, seed %i', { timeout: TIMEOUT_MS }, (size, seed) => {
  expect(runDrawn(drawSettled(seed, size)).broken).toEqual([]);
});

test('all sizes are generated, with faults from the first millisecond, and are valid as links', () => {
  const swarms = Array.from({ length: 60 }, (_, seed) => drawSettled(seed));
  const large = swarms.filter(({ setup }) => setup.processes.length >= 100);

  expect(swarms.some(({ setup }) => setup.processes.length < 7)).toBe(true);
  expect(swarms.some(({ inputs }) => (inputs[0]?.atUs ?? Infinity) < 1_000)).toBe(true);
  expect(large.length).toBeGreaterThan(1);
  for (const { setup, inputs } of large) {
    expect(checkSetup(setup, () => null)).toMatchObject({
      value: { settled: true, network: { sites: {} } },
    });
    expect(checkInputs(inputs, setup.processes.length).ok).toBe(true);
  }
});
