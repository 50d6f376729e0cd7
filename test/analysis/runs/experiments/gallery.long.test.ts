import { expect, test } from 'vitest';
import { withFittingWorkload } from '../../../../src/analysis/runs/experiments/factors/fitWorkload.ts';
import {
  GALLERY_NAMES,
  galleryNameOf,
  galleryQuestion,
} from '../../../../src/analysis/runs/experiments/gallery/galleryQuestions.ts';
import { loadGalleryRuns } from '../../../../src/analysis/runs/experiments/gallery/storedRuns.ts';
import { checkRequirements } from '../../../../src/analysis/runs/experiments/requirements.ts';
import { runCount } from '../../../../src/model/formats/questions/Question.ts';
import {
  readQuestionLink,
  writeQuestionLink,
} from '../../../../src/model/formats/questions/questionLink.ts';
import { englishWords } from '../../../../src/node/cli/try/answerText.ts';
import { describeAnswer } from '../../../../src/text/sentences/manyRuns/describeAnswer.ts';
import { describeSource } from '../../../../src/text/sentences/manyRuns/describeSource.ts';
import { answered, valueOf } from '../../../support/manyRuns.ts';

const meanOf = (values: readonly number[]): number =>
  values.reduce((a, b) => a + b) / values.length;

test.each(GALLERY_NAMES)('the stored runs of %s are those of this engine', async (name) => {
  const stored = await loadGalleryRuns(name);
  const question = galleryQuestion(name);
  const { seeds, choices } = question;
  // The first choice of the two most expensive experiments is their cheapest.
  const choice = name === 'availability' || name === 'throughput' ? 0 : choices.length - 2;

  const { many } = await answered({
    ...question,
    choices: choices.slice(choice, choice + 1),
    seeds: 1,
    firstSeed: seeds,
  });

  expect(stored.done).toBe(runCount(question));
  expect(checkRequirements(stored).problems).toEqual([]);
  expect(stored.played(choice, 0).slice(-1), 'Run npm run gallery.').toEqual(many.played(0, 0));
  expect(describeAnswer(englishWords(), { many: stored, search: null })[0]).toMatch(/\d/);
});

test.each(GALLERY_NAMES)('the link of %s is recognized, and an edited question is not', (name) => {
  const question = valueOf(readQuestionLink(writeQuestionLink(galleryQuestion(name)) ?? ''));

  expect(galleryNameOf({ ...question, seeds: 1_000 })).toBe(name);
  expect(galleryNameOf({ ...question, firstSeed: 2 })).toBeUndefined();
  expect(withFittingWorkload(question).settings).toBe(question.settings);
});

test('without replicas, the availability is that of three machines that fail independently', async () => {
  const many = await loadGalleryRuns('availability');
  const values = many.values(0, 0, 'availabilityPercent');
  const mean = meanOf(values);
  const error = Math.sqrt(meanOf(values.map((one) => (one - mean) ** 2)) / (values.length - 1));

  expect(Math.abs(mean - 100 * (360 / 370) ** 3)).toBeLessThan(2.3 * error);
});

test('a second failure stops N shards in 1 of 2N − 1 runs, as the Cluster specification says', async () => {
  const many = await loadGalleryRuns('secondFailure');

  for (const [choice, { setup }] of many.choices.entries()) {
    const values = many.values(choice, 0, 'unrecoveredRuns');
    const chance = 1 / (2 * setup.shards - 1);
    const error = Math.sqrt((chance * (1 - chance)) / values.length);
    expect(Math.abs(meanOf(values) - chance)).toBeLessThan(2.6 * error);
  }
  const percent = (100 * meanOf(many.values(1, 0, 'unrecoveredRuns'))).toFixed(1);
  expect(describeSource(englishWords(), many)[0]).toContain(`${percent} % of 300 runs`);
});
