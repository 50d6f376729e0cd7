/**
 * Plays every lesson on the real engine, and checks that it can be solved and that its sentences
 * match the run and the screen.
 */
import { beforeAll, describe, expect, test } from 'vitest';
import { LESSONS } from '../../../src/content/lessons/courses.ts';
import type { Step } from '../../../src/model/formats/lessons/Lesson.ts';
import type { LessonState } from '../../../src/content/lessons/LessonState.ts';
import { LENGTH_MAX } from '../../../src/content/lessons/reading.ts';
import { formatStep } from '../../../src/content/lessons/formatStep.ts';
import type { Claim } from '../../../src/model/protocol/claims/Claim.ts';
import { isTrue } from '../../../src/analysis/runs/claims/evaluateClaim.ts';
import type { LocalizedText } from '../../../src/model/protocol/LocalizedText.ts';
import { ANSWERS } from '../../support/lessonAnswers.ts';
import { LessonBench } from '../../support/LessonBench.ts';
import type { RunFacts } from '../../../src/model/protocol/claims/RunFacts.ts';
import { CLAIM_METRICS } from '../../../src/analysis/runs/claims/claimMetrics.ts';
import { FORMING_A_CLUSTER } from '../../../src/content/lessons/cluster/formingACluster.ts';
import { MOVING } from '../../../src/content/lessons/cluster/moving.ts';
import { TAKEOVER } from '../../../src/content/lessons/failover/takeover.ts';
import { isUnread } from '../../support/lessonWalk/claimsIn.ts';
import { claimsOf, contradictions } from '../../support/lessonWalk/contradictions.ts';
import {
  walkLesson,
  walkOn,
  walkOtherChoices,
  type Stop,
} from '../../support/lessonWalk/walkLesson.ts';
import { SMALL_LESSONS } from '../../support/smallLessons.ts';
import { placeholdersIn } from '../../../src/model/formats/lessons/placeholders.ts';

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

describe.each(SMALL_LESSONS.map((lesson) => [lesson.name, lesson] as const))('%s', (_, lesson) => {
  let states: readonly LessonState[] = [];
  let bench: LessonBench;
  let solution: readonly Stop[] = [];
  let idleFacts: RunFacts;
  beforeAll(async () => {
    bench = new LessonBench();
    await bench.player.open(lesson, 0, 42);
    idleFacts = bench.factsAfterIdling();
    solution = await walkOn(bench, 0);
    states = [...bench.states];
  });

  test('can be solved, with every step in its turn', () => {
    expect(states.map(({ at }) => at)).toEqual(lesson.steps.map((_step, at) => at));
    expect(isTrue(lesson.goal!, states.at(-1)!.facts)).toBe(true);
    for (const state of states)
      for (const language of ['en', 'zh'] as const)
        expect(textOf(state, language)).not.toMatch(/–|NaN/);
    // Exactly one option of each prediction is true.
    for (const [at, { prediction }] of lesson.steps.entries()) {
      const reveal = revealOf(states, at);
      if (prediction === undefined) continue;
      const comeTrue = prediction.options.filter(
        ({ isTrue: claim }) => reveal && isTrue(claim as Claim, reveal.facts),
      );
      expect(comeTrue.map(({ text }) => text.en)).toEqual([
        ANSWERS[`${lesson.name}/${at + 1}`]?.[0],
      ]);
    }
  });

  test.each(lesson === MOVING ? [lesson] : [])(
    'the metrics follow an operation that is suspended and resumed',
    () => {
      const byStep = (metric: keyof typeof CLAIM_METRICS) =>
        states.map(({ facts }) => CLAIM_METRICS[metric].read(facts));

      expect(byStep('runningOperatorJobs')).toEqual([0, 1, 1, 1, 1, 1, 1, 1, 0]);
      const left = byStep('slotsLeftToMigrate');
      expect([left[0], left[1], left[8]]).toEqual([null, 4096, 0]);
      for (const at of [3, 6]) expect(left[at]).toBeCloseTo(2670, -2);
    },
  );

  test('ends as described without user input', () => {
    expect(isTrue(lesson.idle!, idleFacts)).toBe(true);
  });

  test('describes what is on screen while it is solved', () => {
    expect(solution.flatMap(contradictions)).toEqual([]);
  });

  test('describes what is on screen after each choice @costly', async () => {
    const stops = [...solution, ...(await walkOtherChoices(bench, lesson))];

    expect([...new Set(stops.flatMap(contradictions))]).toEqual([]);
    for (const stop of stops)
      expect([stop.place, ...claimsOf(stop, 'zh')]).toEqual([stop.place, ...claimsOf(stop, 'en')]);
    // The closing text depends on whether the user solved the task.
    const endings = (isSolved: boolean): readonly string[] =>
      stops.flatMap((stop) => (stop.isSolved === isSolved ? [stop.sentence.en] : []));
    const solved = endings(true);
    expect(endings(false).filter((text) => solved.includes(text))).toEqual([]);
  });
});

test.each(LESSONS)('the sentences of $name fit into the bar, in both languages', (lesson) => {
  for (const { text, orElse } of lesson.steps)
    for (const sentence of orElse === undefined ? [text] : [text, orElse])
      for (const language of ['en', 'zh'] as const) {
        const filled = sentence[language].replaceAll(/\{\w+\}/g, '2.01 s');
        expect(filled.length).toBeLessThanOrEqual(LENGTH_MAX[language]);
        expect(placeholdersIn(sentence.en)).toEqual(placeholdersIn(sentence.zh));
      }
});

test('a sentence about the wrong node is found, in either language', async () => {
  const steps = TAKEOVER.steps.map((step, at) =>
    at === 1 ? { ...step, text: { en: 'B is down.', zh: 'B 已宕机。' } } : step,
  );
  const stops = await walkLesson({ ...TAKEOVER, steps });
  expect(stops.flatMap(contradictions)).toEqual([
    'takeover/2 “B is down.”: B runs',
    'takeover/2 “B 已宕机。”: B runs',
  ]);
});

test('an unrecognized statement about a node is detected', () => {
  expect(isUnread('They say that A was elected.', 'en')).toBe(true);
  expect(isUnread('If A was elected, we would know.', 'en')).toBe(false);
});

test('the lesson says that B and C know each other only after each has met the other', async () => {
  const bench = new LessonBench();
  await bench.solve(FORMING_A_CLUSTER);
  const state = bench.states.find((one) => textOf(one, 'en').includes('B and C know each other'));
  const met = state?.facts.events
    .filter(({ kind }) => kind === 'node.met')
    .map(({ node, facts }) => [node, facts['subject']]);

  expect(met).toEqual(
    expect.arrayContaining([
      [1, 2],
      [2, 1],
    ]),
  );
});
