/**
 * Plays every lesson on the real engine, and checks that it can be solved and that its sentences
 * match the run.
 */
import { describe, expect, test } from 'vitest';
import { LESSONS } from '../../src/lessons/courses.ts';
import type { Lesson, Step } from '../../src/formats/lessons/Lesson.ts';
import type { LessonState } from '../../src/lessons/LessonState.ts';
import { LENGTH_MAX } from '../../src/lessons/reading.ts';
import { formatStep } from '../../src/lessons/formatStep.ts';
import { isTrue } from '../../src/analysis/claims/evaluateClaim.ts';
import type { LocalizedText } from '../../src/protocol/LocalizedText.ts';
import { ANSWERS } from '../support/lessonAnswers.ts';
import { LessonBench } from '../support/LessonBench.ts';
import { SMALL_LESSONS } from '../support/smallLessons.ts';
import { placeholdersIn } from '../../src/formats/lessons/placeholders.ts';

/**
 * Lessons that overload a server get a shorter idle time, because one simulated second
 * costs them as much CPU as a minute costs other lessons.
 */
const idleUs = ({ world }: Lesson): number =>
  world.serverSize === 'small' ? 1_000_000 : 30_000_000;

const format = (value: number): string => String(Math.round(value));

function textOf(state: LessonState, language: keyof LocalizedText): string {
  const step = state.lesson.steps[state.at] as Step;
  const sentence = state.isElse ? (step.orElse ?? step.text) : step.text;
  return formatStep(sentence, language, state.facts, format);
}

/** The state of the step that resolves a prediction. */
function revealOf(states: readonly LessonState[], at: number): LessonState | undefined {
  return states.find((state) => state.at > at && state.lesson.steps[state.at]?.reveals === true);
}

describe.each(SMALL_LESSONS.map((lesson) => [lesson.name, lesson] as const))(
  '%s',
  (_, lesson: Lesson) => {
    test('can be solved, with every step in its turn', async () => {
      const bench = new LessonBench();
      const end = await bench.solve(lesson);
      const { states } = bench;

      expect(states.map(({ at }) => at)).toEqual(lesson.steps.map((_step, at) => at));
      expect(isTrue(lesson.goal!, end.facts)).toBe(true);
      for (const state of states)
        for (const language of ['en', 'zh'] as const)
          expect(textOf(state, language)).not.toMatch(/–|NaN/);
      // Exactly one option of each prediction is true.
      for (const [at, { prediction }] of lesson.steps.entries()) {
        const reveal = revealOf(states, at);
        if (prediction === undefined) continue;
        const comeTrue = prediction.options.filter(
          ({ isTrue: claim }) => reveal && isTrue(claim, reveal.facts),
        );
        expect(comeTrue.map(({ text }) => text.en)).toEqual([
          ANSWERS[`${lesson.name}/${at + 1}`]?.[0],
        ]);
      }
    }, 120_000);
  },
);

describe.each(LESSONS.map((lesson) => [lesson.name, lesson] as const))(
  '%s',
  (_, lesson: Lesson) => {
    test('ends as described without user input', async () => {
      const { bench, player } = new LessonBench();
      await player.open(lesson, 0, 42);
      const { summary, events, replies } = bench.get('run.ahead', {
        waits: [],
        withinUs: idleUs(lesson),
      });
      const { facts } = player.state as LessonState;

      expect(isTrue(lesson.idle!, { ...facts, summary, events, replies })).toBe(true);
    }, 120_000);

    test('its sentences fit into the bar, in both languages', () => {
      for (const { text, orElse } of lesson.steps)
        for (const sentence of orElse === undefined ? [text] : [text, orElse])
          for (const language of ['en', 'zh'] as const) {
            const filled = sentence[language].replaceAll(/\{\w+\}/g, '2.01 s');
            expect(filled.length).toBeLessThanOrEqual(LENGTH_MAX[language]);
            expect(placeholdersIn(sentence.en)).toEqual(placeholdersIn(sentence.zh));
          }
    });
  },
);
