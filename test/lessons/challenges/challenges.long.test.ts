/** Plays solutions and failing attempts of every built-in challenge. `seeds.slow.test.ts` uses more seeds. */
import { describe, expect, test } from 'vitest';
import { CHALLENGES } from '../../../src/lessons/courses.ts';
import {
  challengeNamed,
  missedGoals,
  playActions,
  playDesign,
} from '../../support/playChallenge.ts';
import { ACTIONS, DESIGNS } from './attempts.table.ts';

const FEW_SEEDS = 2;

test('every challenge has attempts in the table, and three hints', () => {
  expect(Object.keys({ ...ACTIONS, ...DESIGNS })).toEqual(CHALLENGES.map(({ name }) => name));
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

  test.each([0, 120])('doing nothing for %i s fails', async (delayS) => {
    expect((await playActions(lesson, [], { delayS })).isSolved).toBe(false);
  });
});

describe.each(Object.entries(DESIGNS))('%s', (name, { pass, fail }) => {
  const lesson = challengeNamed(name);

  test.each([...pass.entries()])('design %i passes: %j', async (at, changes) => {
    const verdict = await playDesign(lesson, changes, FEW_SEEDS);
    expect(missedGoals(verdict)).toEqual([]);
    expect(at > 0 || verdict.actions === lesson.challenge?.par, 'the par').toBe(true);
  });

  test.each(fail)('%j misses the goals %j', async (changes, missed) => {
    expect(missedGoals(await playDesign(lesson, changes, FEW_SEEDS))).toEqual(missed);
  });

  test('the starting design fails, and so does the last option of every decision', async () => {
    const decisions = lesson.challenge?.level === 'design' ? lesson.challenge.decisions : [];
    for (const changes of [[], decisions.flatMap(({ options }) => options.slice(-1))])
      expect((await playDesign(lesson, changes, 1)).isSolved).toBe(false);
  });
});
