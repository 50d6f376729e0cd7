/** Continues the seeds of `checkWords.long.test.ts`. */
import { expect, test } from 'vitest';
import { checkWords } from '../../../tools/screen/checkWords.ts';
import { drawHeadlineRun } from '../../../tools/simulation/drawHeadlineRun.ts';

test.each([7, 8, 9, 10, 11, 12])('no sentence is false, seed %i', (seed) => {
  const diagnoses = drawHeadlineRun(seed).setup.scenario !== 'strain';
  const { wrong, checked } = checkWords(seed, { halts: 4, diagnoses });

  expect(wrong).toEqual([]);
  expect(checked.length).toBeGreaterThan(0);
});
