import { beforeAll, describe, expect, test } from 'vitest';
import { readDocuments } from '../../../tools/vite/siteDocuments.mjs';
import { isTrue } from '../../../src/analysis/runs/claims/evaluateClaim.ts';
import { readLesson } from '../../../src/model/formats/lessons/readLesson.ts';

import { FIGURES } from '../../../src/content/guide/chapters.ts';
import { figureOf } from '../../../src/content/guide/figureOf.ts';
import type { Claim } from '../../../src/model/protocol/claims/Claim.ts';
import type { TimedInput } from '../../../src/model/protocol/WorldInput.ts';
import { captionOf } from '../../../src/page/site/figure/figureText.ts';
import { prepareCards } from '../../../src/page/site/figure/prepareCards.ts';

import { localRun } from '../../../tools/build/site/localRun.ts';
import type { PlayedStep } from '../../../src/page/site/figure/playSteps.ts';
import { playFigure } from '../../../tools/build/site/playFigure.ts';
import { listDrawingFaults } from './listDrawingFaults.ts';
import { OUTCOMES } from './outcomes.table.ts';
import { STATEMENTS } from './statements.table.ts';
import { testQuickUse } from './testQuickUse.ts';

const CHAPTERS_TEXT = [...readDocuments()]
  .flatMap(([path, text]) => (path.startsWith('guide/en') ? text : []))
  .join();

describe.each(FIGURES.map((figure) => [figure.name, figure] as const))(
  'the figure %s',
  (name, lesson) => {
    const figure = figureOf(lesson);
    const { values = [null], initial = 0 } = figure.setting ?? {};
    const plays = new Map<number, readonly PlayedStep[]>();
    let inputs: readonly TimedInput[] = [];
    beforeAll(async () => {
      await prepareCards('en');
      for (const value of values.keys()) {
        const { run, steps } = await playFigure(figure, value);
        plays.set(value, steps);
        if (value === initial) inputs = (await run.ask('branch.list', null)).at(-1)?.inputs ?? [];
      }
    });

    test('is a valid lesson file, with one action at a time', () => {
      expect(readLesson(JSON.stringify({ version: 2, ...lesson }))).toMatchObject({ name });
      for (const { actions = [] } of lesson.steps.slice(figure.firstStep))
        expect(actions.length).toBeLessThan(2);
    });

    test('ends as its caption says, with each value of its setting', () => {
      expect(OUTCOMES[name]).toHaveLength(values.length);
      for (const [at, steps] of plays) {
        const { state, facts } = steps.at(-1) as PlayedStep;
        const [caption = '', ...claims] = OUTCOMES[name]?.[at] ?? [];
        expect(captionOf(state.lesson, 'en')).toContain(caption);
        expect(claims.filter((claim) => !isTrue(claim, facts))).toEqual([]);
      }
      const end = plays.get(initial)?.at(-1) as PlayedStep;
      expect(isTrue(lesson.goal as Claim, end.facts)).toBe(true);
    });

    test.each(STATEMENTS[name] ?? [])('supports the words “%s”', (words, measure, value) => {
      expect(CHAPTERS_TEXT + JSON.stringify(lesson.steps)).toContain(words);
      expect(measure(plays.get(initial) ?? [], inputs)).toEqual(value);
    });

    test('can be drawn at every step and with every value', () => {
      expect(listDrawingFaults(figure, [...plays.values()])).toEqual([]);
    });

    test('links the playground to the same state', async () => {
      const { state, facts } = (plays.get(initial) ?? []).at(-1) as PlayedStep;

      const { nowUs, shared } = await localRun().ask('run.openLink', {
        link: state.link,
      });

      expect([nowUs, shared?.isSameState]).toEqual([facts.summary.nowUs, true]);
    });
  },
);

testQuickUse('sample');
