/** The second round repeats only the questions that were answered incorrectly. */
import { expect, test } from 'vitest';
import type { Lesson, Step } from '../../../src/model/formats/lessons/Lesson.ts';
import {
  isAsked,
  isAtEnd,
  needsPrediction,
  retryStepOf,
  type LessonState,
} from '../../../src/content/lessons/LessonState.ts';
import { HOW_MANY } from '../../../src/content/lessons/failover/howMany.ts';
import { GROW } from '../../../src/content/lessons/sentinel/grow.ts';
import { QUORUM } from '../../../src/content/lessons/sentinel/quorum.ts';
import { canAskAgain } from '../../../src/content/lessons/secondRound.ts';
import { LessonBench } from '../../support/LessonBench.ts';

const text = { en: '-', zh: '-' };

/** A prediction of whether all masters are serving. The correct answer is yes. */
const ASKED: readonly Step[] = [
  {
    text,
    again: [],
    prediction: {
      question: text,
      options: [
        { text, isTrue: { metric: 'shardsWithLastCommandOk', atLeast: 3 } },
        { text, isTrue: { metric: 'shardsWithLastCommandOk', atMost: 2 } },
      ],
    },
  },
  { text, reveals: true },
];
const LESSON: Lesson = {
  name: 'three',
  title: text,
  world: {},
  opensAtS: 3,
  steps: [{ text }, ...ASKED, ...ASKED, ...ASKED],
  goal: { metric: 'shardsWithLastCommandOk', atLeast: 3 },
  idle: { metric: 'shardsWithLastCommandOk', atLeast: 3 },
};
const [RIGHT, WRONG] = [0, 1];

/** Plays to the end and returns the step indexes of the predictions that were asked. */
async function answer({ player }: LessonBench, answers: readonly number[]): Promise<number[]> {
  const asked: number[] = [];
  for (let turns = 0; turns < 20; turns++) {
    const { state } = player;
    if (state === null || isAtEnd(state)) break;
    if (!needsPrediction(state)) await player.next();
    else await player.predict(answers[asked.push(state.at) - 1] ?? RIGHT);
  }
  return asked;
}

test('only incorrect predictions are asked again, until none is left', async () => {
  const bench = new LessonBench();
  const { player } = bench;
  await player.open(LESSON, 0, 42);
  expect(await answer(bench, [WRONG, RIGHT, WRONG])).toEqual([1, 3, 5]);
  expect(player.state && canAskAgain(player.state)).toBe(true);

  await player.askAgain();
  expect(await answer(bench, [RIGHT, WRONG])).toEqual([1, 5]);
  await player.askAgain();
  expect(await answer(bench, [RIGHT])).toEqual([5]);
  expect(player.state && canAskAgain(player.state)).toBe(false);
});

test('a show of hands does not count as incorrect', async () => {
  const bench = new LessonBench();
  await bench.player.open(LESSON, 0, 42);
  await answer(bench, [-1, -1, -1]);
  expect(bench.player.state?.missed).toEqual([]);
});

async function playToEnd(player: LessonBench['player'], option: number): Promise<LessonState> {
  for (let state = player.state; state !== null; state = player.state) {
    if (isAtEnd(state) && !isAsked(state)) return state;
    const action = player.step?.actions?.find(({ solves }) => solves);
    if (needsPrediction(state)) await player.predict(option);
    else await (isAsked(state) && action ? player.act(action) : player.next());
  }
  throw new Error('the lesson is not open');
}

test('two questions about one run are repeated in two rounds @costly', async () => {
  const { player } = new LessonBench();
  await player.open(GROW, 0, 42);
  const { missed, correctOptions } = await playToEnd(player, 0);
  expect(missed).toEqual([4, 10]);

  for (const [at, place] of missed.entries()) {
    const right = GROW.steps[place]!.prediction!.options.indexOf(correctOptions[place]!);
    expect(canAskAgain(player.state!)).toBe(true);
    await player.askAgain();
    expect((await playToEnd(player, right)).missed).toEqual(missed.slice(at + 1));
  }
});

test.each([
  [HOW_MANY, 1, 0],
  [QUORUM, 0, 1],
])(
  'a repeated question ends with its answer, and the lesson can be replayed: %# @costly',
  async (lesson, wrong, right) => {
    const { player } = new LessonBench();
    const play = (option: number): Promise<LessonState> => playToEnd(player, option);
    await player.open(lesson, 0, 42);
    expect(canAskAgain(await play(wrong))).toBe(true);

    await player.askAgain();
    expect(await play(right)).toMatchObject({ at: 2, missed: [] });

    await player.goTo(retryStepOf(lesson));
    expect(await play(right)).toMatchObject({ at: lesson.steps.length - 1, round: null });
  },
);
