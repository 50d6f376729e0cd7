/** The loop's check of proposed lessons, with fixed seeds and with the stored runs that once failed. */
import { readdirSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { startWords } from '../../tools/screen/startWords.ts';
import { checkLesson } from '../../tools/simulation/lessons/checkLesson.ts';
import { replayLesson } from '../../tools/simulation/lessons/replayLesson.ts';
import { readRegression } from '../../tools/simulation/Regression.ts';

beforeAll(startWords);

test.each([
  [10, 'pasted'],
  [2, 'lab'],
  [21, 'branches'],
])('the lesson of seed %i is true, and has the states of its run (%s)', async (seed, trait) => {
  const { traits, judgements } = await checkLesson(seed);

  expect(
    judgements.filter(({ why }) => why !== null),
    `npm run sim -- --lesson --seed ${seed}`,
  ).toEqual([]);
  expect(traits).toContain(trait);
});

const FOLDER = new URL('lessonRegressions/', import.meta.url);

test.each(readdirSync(FOLDER))('the lesson of %s is true', async (file) => {
  expect(await replayLesson(readRegression(new URL(file, FOLDER)))).toEqual([]);
});
