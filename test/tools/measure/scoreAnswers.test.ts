import { expect, test } from 'vitest';
import { scoreAnswers } from '../../../tools/measure/reading/questions.ts';

test('a moment counts only if all four answers are given and right', () => {
  const answer = { down: ['A', 'S1'], behind: null, lost: false, quorum: true };
  const given = { a: { ...answer, down: ['S1', 'A'] }, b: { ...answer, behind: 'A/1' } };
  const score = scoreAnswers({ a: answer, b: answer, c: answer }, given);

  expect(score).toMatchObject({ moments: 3, rightInAllFour: 1, mistakes: { length: 5 } });
  expect(score.mistakes[0]).toBe('b behind: "A/1" instead of null');
});
