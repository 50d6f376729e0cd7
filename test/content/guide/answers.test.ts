import { expect, test } from 'vitest';
import {
  ANSWER_FIGURES,
  findAnswerFigure,
} from '../../../src/content/guide/answers/answerFigures.ts';
import { ANSWERS } from '../../../src/content/guide/answers/answers.table.ts';
import { timingOf } from '../../../src/content/guide/figureTiming.ts';
import { QUESTION_RUNS } from '../../../src/content/guide/questionRuns.table.ts';
import { MYTHS } from '../../../src/content/lessons/myths/myths.ts';
import { titleOf } from '../../../tools/build/site/titleOf.ts';
import { readDocuments } from '../../../tools/vite/siteDocuments.mjs';

const DOCUMENTS = readDocuments();
const NAMES = ANSWERS.map(({ name }) => name);
const pageOf = (name: string, language = 'en'): string =>
  DOCUMENTS.get(`guide/${language}/answers/${name}.md`) ?? '';

test.each(['en', 'zh'])(
  'each answer has a page in %s, with its figure or else its run',
  (language) => {
    const pages = [...DOCUMENTS.keys()].filter((path) =>
      path.startsWith(`guide/${language}/answers/`),
    );

    expect(pages).toHaveLength(NAMES.length);
    for (const name of NAMES) {
      const page = pageOf(name, language);
      expect(titleOf(page)).toMatch(/^[^?？]+[?？]$/);
      expect(page).toContain(
        findAnswerFigure(name) ? `<figure id="answer-${name}">` : `(run:${name})`,
      );
    }
    expect(ANSWER_FIGURES.length + Object.keys(QUESTION_RUNS).length).toBe(NAMES.length);
  },
);

test('every myth has an answer with a figure, and every related question exists', () => {
  expect(MYTHS.filter(({ answer }) => !findAnswerFigure(answer))).toEqual([]);
  for (const { name, related } of ANSWERS)
    expect(related.filter((one) => one === name || !NAMES.includes(one))).toEqual([]);
});

test.each(ANSWER_FIGURES)('$name plays for at most 20 s', ({ lessons }) => {
  for (const { steps } of lessons) {
    const timings = steps.slice(0, -1).map(timingOf);

    expect(timings.reduce((sum, one) => sum + one.stillS + one.movingS, 0)).toBeLessThanOrEqual(20);
  }
});

test('a question that asks for yes or no gets that word first', () => {
  const polar = NAMES.filter((name) => /^# (Can|Do|Does|Is) /.test(pageOf(name)));
  const endings = polar.flatMap((name) => {
    const figure = findAnswerFigure(name);
    return figure?.lessons[figure.setting?.initial ?? 0]?.steps.at(-1)?.text.en ?? [];
  });

  expect(endings.length).toBeGreaterThan(15);
  expect(endings.filter((text) => !/^(Yes|No)[.,] /.test(text))).toEqual([]);
});
