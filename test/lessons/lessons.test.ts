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
import { LessonBench } from '../support/LessonBench.ts';
import { SMALL_LESSONS } from '../support/smallLessons.ts';
import { placeholdersIn } from '../../src/formats/lessons/placeholders.ts';

/** The correct answer to each prediction, by lesson and step. */
const TRUE: Readonly<Record<string, string>> = {
  'one-server/5': 'no',
  'anybody/1': 'no',
  'anybody/3': 'yes',
  'anybody/5': 'no',
  'delay/1': 'after 0.5 s or more',
  'takeover/1': 'the other masters',
  'patience/1': 'it is replaced',
  'how-many/1': 'none',
  'cut-off/1': 'accepted for a while',
  'plain/3': 'neither',
  'newcomer/1': 'slower replies',
  'returner/1': 'all the data',
  'last-writes/1': 'no',
  'witness/1': 'nothing',
  'quorum/1': 'no',
  'slots/1': 'redirect to B',
  'strangers/1': 'yes',
  'ranks/1': 'A/1',
  'split-vote/2': 'neither',
  'moving/1': 'none',
  'hurry/1': 'all its data',
  'snapshot/1': 'nothing',
  'switch/1': 'that second’s writes',
  'rollout/1': 'once for each master',
  'upgrade/1': 'it ends up empty',
  'address/1': 'the failed node’s address',
  'same-failure/3': 'at once',
  'same-failure/7': 'A/1 keeps it',
  'atomic-migration/5': 'D tries again',
  'tickets/1': 'possible',
  'payment/1': '“We will let you know.”',
  'one-key/1': 'the same',
  'library/1': 'writes are rejected',
  'log/1': 'a power failure',
  'myths/2': 'false',
  'myths/4': 'false',
  'myths/6': 'false',
  'myths/8': 'false',
  'myths/10': 'false',
  'myths/12': 'false',
  'myths/14': 'false',
  'myths/16': 'false',
  'myths/19': 'false',
  'myths/21': 'true',
  'myths/23': 'true',
  'myths/25': 'true',
};

/**
 * Lessons whose clients run at full speed get a shorter idle time, because one simulated second
 * costs them as much CPU as a minute costs other lessons.
 */
const idleUs = ({ world }: Lesson): number =>
  world.workload?.ratePerSecond === 0 ? 1_000_000 : 30_000_000;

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
      expect(isTrue(lesson.goal, end.facts)).toBe(true);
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
        expect(comeTrue.map(({ text }) => text.en)).toEqual([TRUE[`${lesson.name}/${at + 1}`]]);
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

      expect(isTrue(lesson.idle, { ...facts, summary, events, replies })).toBe(true);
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
