/** Question files and `#ask` links that a released page saved still open with every field. */
import { expect, test } from 'vitest';
import { planRuns, readChoices } from '../../src/analysis/runs/experiments/planRuns.ts';
import {
  readQuestionFile,
  writeQuestionFile,
  writeWithOlderNames,
} from '../../src/model/formats/questions/questionFile.ts';
import { readQuestionLink } from '../../src/model/formats/questions/questionLink.ts';
import { KEPT_QUESTIONS } from './keptRuns.ts';

test.each(KEPT_QUESTIONS)(
  'a question file and its link open completely: $name',
  ({ file, link }) => {
    const question = readQuestionFile(file);
    if (!question.ok) throw new Error(question.error.text);

    const saved = JSON.parse(file);
    const write = 'must' in saved ? writeWithOlderNames : writeQuestionFile;
    expect(JSON.parse(write(question.value))).toMatchObject({
      ...saved,
      question: expect.any(Number),
    });
    expect(readQuestionFile(writeQuestionFile(question.value))).toEqual(question);
    expect(readQuestionLink(link)).toEqual(question);
  },
);

test.each(KEPT_QUESTIONS)('every choice and fault list can be planned: $name', ({ file }) => {
  const question = readQuestionFile(file);
  const choices = question.ok ? readChoices(question.value) : question;
  if (!choices.ok) throw new Error(choices.error.text);
  const saved = JSON.parse(file) as {
    choices?: string[];
    factors: { values: string[] }[];
    cases: unknown[];
  };
  const length =
    saved.choices?.length ?? saved.factors.reduce((count, one) => count * one.values.length, 1);

  const hasInputs = choices.value.map((choice) =>
    planRuns(choice, choice.cases, 1).scripts.map((inputs) => inputs.length > 0),
  );

  expect(hasInputs).toEqual(Array.from({ length }, () => saved.cases.map(() => true)));
});
