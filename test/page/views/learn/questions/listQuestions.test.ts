import { expect, test } from 'vitest';
import { ANSWERS, SUBJECTS } from '../../../../../src/content/guide/answers/answers.table.ts';
import { MYTHS } from '../../../../../src/content/lessons/myths/myths.ts';
import {
  findQuestions,
  indexQuestions,
  listQuestions,
} from '../../../../../src/page/views/learn/questions/listQuestions.ts';
import type { SearchAnswer } from '../../../../../src/text/search/AnswerIndex.ts';

const TITLES: Readonly<Record<string, readonly string[]>> = {
  'split-brain': ['What is split brain?', '什么是脑裂？'],
};
const WORDINGS = indexQuestions((name) => TITLES[name] ?? []);

function resultAt(url: string): SearchAnswer {
  return { kind: 'question', url, title: '', text: '' };
}

test('the most asked come first, and each question has exactly one subject', () => {
  const all = listQuestions('all');

  expect(all).toEqual(ANSWERS.map(({ name }) => name));
  expect(SUBJECTS.flatMap(listQuestions).toSorted()).toEqual(all.toSorted());
  expect(listQuestions('sentinel').slice(0, 2)).toEqual(['split-brain', 'sdown-and-odown']);
});

test('the filter of myths has the answer to every myth once', () => {
  const answers = new Set(MYTHS.map(({ answer }) => answer));

  expect(listQuestions('myths').toSorted()).toEqual([...answers].toSorted());
});

test.each(['split brain', '脑裂'])(
  '"%s" finds its question without the index of the site',
  (query) => {
    expect(findQuestions(query, [], WORDINGS)).toEqual(['split-brain']);
  },
);

test("a search keeps the order of the site's results, and lists no question twice", () => {
  const results = [
    'guide/zh/answers/limit-split-brain.html',
    'guide/partitions.html',
    'guide/answers/split-brain.html',
  ].map(resultAt);

  expect(findQuestions('split brain', results, WORDINGS)).toEqual([
    'limit-split-brain',
    'split-brain',
  ]);
});
