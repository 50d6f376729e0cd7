import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { TAKEOVER } from '../../../../src/content/lessons/failover/takeover.ts';
import {
  findUnsavedQuestion,
  setUnsavedQuestion,
} from '../../../../src/page/store/lessonEditor/unsavedQuestions.ts';
import { work } from '../../../../src/page/store/work/work.ts';
import { stubStorage } from '../../../support/homework.ts';

const FIELDS = { prediction: { question: { en: 'Which', zh: '' }, options: [] }, revealsAfter: 1 };

beforeEach(stubStorage);
afterEach(() => void vi.unstubAllGlobals());

/** Returns a lesson with one step for each letter, which is the step's caption. */
function lessonOf(captions: string) {
  return { ...TAKEOVER, steps: Array.from(captions, (en) => ({ text: { en, zh: '' } })) };
}

function stepsWithQuestion(captions: string): readonly number[] {
  const lesson = lessonOf(captions);
  return [...lesson.steps.keys()].filter((at) => findUnsavedQuestion('id', { lesson, at }));
}

test('an unsaved question follows its step through other edits, until it is discarded', () => {
  setUnsavedQuestion('id', { lesson: lessonOf('abc'), at: 1 }, FIELDS);
  expect(['abc', 'xabc', 'bc', 'axc'].map(stepsWithQuestion)).toEqual([[1], [2], [0], [1]]);

  setUnsavedQuestion('id', { lesson: lessonOf('xabc'), at: 2 }, null);
  expect(stepsWithQuestion('abc')).toEqual([]);
});

test('a damaged unsaved question is ignored', () => {
  work.write('lessonQuestions.id', [null, { at: 0, replaces: '', prediction: { options: 7 } }]);
  expect(stepsWithQuestion('abc')).toEqual([]);
});
