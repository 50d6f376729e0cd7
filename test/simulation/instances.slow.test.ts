import { expect, test } from 'vitest';
import { drawInstances } from '../../tools/simulation/drawInstances.ts';
import { runDrawn } from '../../tools/simulation/runSwarm.ts';

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])(
  'a random run with client instances keeps every invariant, seed %i',
  (seed) => {
    expect(runDrawn(drawInstances(seed)).broken).toEqual([]);
  },
);
