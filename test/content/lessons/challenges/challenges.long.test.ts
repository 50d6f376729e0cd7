/** Plays solutions and failing attempts of every built-in challenge. The slow tests add seeds and delays. */
import { describe, expect, test } from 'vitest';
import { CHALLENGES } from '../../../../src/content/lessons/courses.ts';
import {
  challengeNamed,
  missedGoals,
  playActions,
  playDesign,
} from '../../../support/playChallenge.ts';
import { ACTIONS, DESIGNS } from './attempts.table.ts';
import { sampleOf } from '../../../support/sampleOf.ts';

const FEW_SEEDS = 2;

test('every challenge has attempts in the table, and three hints', () => {
  expect(Object.keys({ ...ACTIONS, ...DESIGNS }).toSorted()).toEqual(
    CHALLENGES.map(({ name }) => name).toSorted(),
  );
  for (const { challenge } of CHALLENGES) expect(challenge?.hints).toHaveLength(3);
});

describe.each(Object.entries(ACTIONS))('%s', (name, { pass, fail }) => {
  const lesson = challengeNamed(name);

  test.each([...pass.entries()])('solution %i passes: %j', async (at, lines) => {
    const verdict = await playActions(lesson, lines);
    expect(missedGoals(verdict)).toEqual([]);
    expect(at > 0 || verdict.actions === lesson.challenge?.par, 'the par').toBe(true);
  });

  test.each(fail)('%j misses the goals %j', async (lines, missed) => {
    expect(missedGoals(await playActions(lesson, lines))).toEqual(missed);
  });

  test('doing nothing fails', async () => {
    expect((await playActions(lesson, [])).isSolved).toBe(false);
  });
});

describe.each(Object.entries(DESIGNS))('%s', (name, { pass, fail }) => {
  const lesson = challengeNamed(name);

  // Traffic is slow to simulate, and its results hardly depend on the seed.
  const hasTraffic = lesson.world.serverSize === 'small';
  const seeds = hasTraffic ? 1 : FEW_SEEDS;

  test.each(sampleOf([...pass.entries()], 1))(
    'design %i passes: %j @costly',
    async (at, changes) => {
      const verdict = await playDesign(lesson, changes, seeds);
      expect(missedGoals(verdict)).toEqual([]);
      expect(at > 0 || verdict.actions === lesson.challenge?.par, 'the par').toBe(true);
    },
  );

  test.each(hasTraffic ? sampleOf(fail, 1) : fail)(
    '%j misses the goals %j',
    async (changes, missed) => {
      expect(missedGoals(await playDesign(lesson, changes, seeds))).toEqual(missed);
    },
  );

  test('the starting design fails, and so does the last option of every decision', async () => {
    const decisions = lesson.challenge?.level === 'design' ? lesson.challenge.decisions : [];
    for (const changes of [[], decisions.flatMap(({ options }) => options.slice(-1))])
      expect((await playDesign(lesson, changes, 1)).isSolved).toBe(false);
  });
});
