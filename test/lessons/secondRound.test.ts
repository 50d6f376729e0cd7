/** The second round repeats only the questions that were answered incorrectly. */
import { expect, test } from 'vitest';
import type { Lesson, Step } from '../../src/formats/lessons/Lesson.ts';
import { isAtEnd, needsPrediction } from '../../src/lessons/LessonState.ts';
import { canAskAgain } from '../../src/lessons/secondRound.ts';
import { LessonBench } from '../support/LessonBench.ts';

const text = { en: '-', zh: '-' };

/** A prediction of whether all masters are serving. The correct answer is yes. */
const ASKED: readonly Step[] = [
  {
    text,
    again: [],
    prediction: {
      question: text,
      options: [
        { text, isTrue: { figure: 'served', atLeast: 3 } },
        { text, isTrue: { figure: 'served', atMost: 2 } },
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
  goal: { figure: 'served', atLeast: 3 },
  idle: { figure: 'served', atLeast: 3 },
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
