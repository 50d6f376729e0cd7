/** Shows that the verdicts of the built-in challenges do not depend on a lucky seed or on haste. */
import { describe, expect, test } from 'vitest';
import { CHALLENGE_SEEDS as SEEDS } from '../../../src/formats/homework/Assignment.ts';
import { PLAYING_S_MAX } from '../../../src/lessons/challenges/judge.ts';
import {
  challengeNamed,
  missedGoals,
  playActions,
  playDesign,
} from '../../support/playChallenge.ts';
import { ACTIONS, DESIGNS } from './attempts.table.ts';

const SLOW = { timeout: 300_000 };
/** This delay leaves enough time for the longest solution. */
const LATE_S = PLAYING_S_MAX - 20;

describe.each(Object.entries(ACTIONS))('%s', SLOW, (name, { pass: [solution] }) => {
  const lesson = challengeNamed(name);

  async function solvedSeeds(lines: readonly string[]): Promise<readonly number[]> {
    const solved: number[] = [];
    for (const seed of SEEDS)
      if ((await playActions(lesson, lines, { seed })).isSolved) solved.push(seed);
    return solved;
  }

  test('the shortest solution passes with 100 seeds', async () => {
    expect(await solvedSeeds(solution)).toEqual(SEEDS);
  });

  test('doing nothing fails with 100 seeds', async () => {
    expect(await solvedSeeds([])).toEqual([]);
  });

  test('the challenge is unsolved, and still solvable, shortly before the time runs out', async () => {
    expect((await playActions(lesson, [], { delayS: PLAYING_S_MAX })).isSolved).toBe(false);
    expect(missedGoals(await playActions(lesson, solution, { delayS: LATE_S }))).toEqual([]);
  });
});

describe.each(Object.entries(DESIGNS))('%s', SLOW, (name, { pass, fail }) => {
  const lesson = challengeNamed(name);

  test('the shortest solution passes with 100 seeds', async () => {
    expect(missedGoals(await playDesign(lesson, pass[0], SEEDS.length))).toEqual([]);
  });

  test('every design in the table has the same verdict with the challenge’s own seeds', async () => {
    for (const changes of pass) expect(missedGoals(await playDesign(lesson, changes))).toEqual([]);
    for (const [changes, missed] of fail)
      expect(missedGoals(await playDesign(lesson, changes))).toEqual(missed);
  });
});
