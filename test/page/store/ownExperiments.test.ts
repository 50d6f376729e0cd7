import { beforeEach, expect, test } from 'vitest';
import { openWorkText, writeWorkFile } from '../../../src/page/files/workFile.ts';
import {
  findOwnExperiment,
  keepOwnExperiment,
  listOwnExperiments,
  removeOwnExperiment,
} from '../../../src/page/store/manyRuns/ownExperiments.ts';
import { work } from '../../../src/page/store/work/work.ts';
import { questionOf } from '../../support/manyRuns.ts';

const seedsOfAll = () => listOwnExperiments().map(({ question }) => question.seeds);

beforeEach(() => work.remove(/^experiment\./));

test('a change replaces its experiment, and a file of work brings a removed one back', () => {
  keepOwnExperiment('a', questionOf({ seeds: 2 }));
  keepOwnExperiment('a', questionOf({ seeds: 3 }));
  const file = writeWorkFile();

  expect(seedsOfAll()).toEqual([3]);
  expect(findOwnExperiment(questionOf({ seeds: 3 }))).toBe('a');
  removeOwnExperiment('a');
  expect(seedsOfAll()).toEqual([]);
  openWorkText(file);
  expect(seedsOfAll()).toEqual([3]);
});

test('a question with a password is not stored, and a damaged entry is not listed', () => {
  keepOwnExperiment('secret', questionOf({ settings: 'requirepass hunter2' }));
  work.write('experiment.damaged', { link: 'ask.e30' });

  expect(work.keys()).not.toContain('experiment.secret');
  expect(listOwnExperiments()).toEqual([]);
});
