/** Tests the steps that ask the user to type a command, and the recap at the end of a lesson. */
import { expect, test } from 'vitest';
import { LESSONS } from '../../../src/content/lessons/courses.ts';
import { REPLICA_TAKEOVER } from '../../../src/content/lessons/failover/replicaTakeover.ts';
import { ONE_SERVER } from '../../../src/content/lessons/failover/oneServer.ts';
import { reviewPredictions } from '../../../src/content/lessons/secondRound.ts';
import { LessonBench } from '../../support/LessonBench.ts';

test('any command that reaches the goal advances the lesson, and no other', async () => {
  const { bench, player } = new LessonBench();
  const type = async (line: string): Promise<number | undefined> => {
    const argv = line.split(' ');
    bench.get('input.give', { type: 'console.command', console: 0, node: 0, argv, follow: true });
    await player.tryTyped();
    return player.state?.at;
  };
  await player.open(ONE_SERVER, 0, 42);

  expect(await type('SET city')).toBe(0);
  expect(await type('set city Oslo')).toBe(1);
  expect(await type('GET name')).toBe(1);
  expect(await type('GET city')).toBe(2);
  expect(player.state?.facts.replies.at(-1)?.text).toContain('Oslo');
});

test('the recap shows each answer beside the outcome of its own run @costly', async () => {
  const end = await new LessonBench().solve(REPLICA_TAKEOVER);

  expect(
    reviewPredictions(end).map(({ about, predicted, correct }) => [
      about.en.slice(0, 4),
      predicted.text.en,
      correct.text.en,
    ]),
  ).toEqual([
    ['Two ', 'yes', 'no'],
    ['B/1 ', 'yes', 'yes'],
    ['Four', 'yes', 'no'],
  ]);
  expect(reviewPredictions({ ...end, predictions: { 0: -1 } })).toEqual([]);
});

test('every lesson has a takeaway', () => {
  expect(LESSONS.filter(({ knows }) => knows === undefined).map(({ name }) => name)).toEqual([]);
});
