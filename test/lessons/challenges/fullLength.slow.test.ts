/** Judges the built-in challenges at their full length: late solutions, and designs with all seeds. */
import { describe, expect, test } from 'vitest';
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
  test('the challenge is unsolved, and still solvable, shortly before the time runs out', async () => {
    const lesson = challengeNamed(name);
    const idle = await playActions(lesson, [], { delayS: PLAYING_S_MAX, stopsAtFailure: true });

    expect(idle.isSolved).toBe(false);
    expect(missedGoals(await playActions(lesson, solution, { delayS: LATE_S }))).toEqual([]);
  });
});

describe.each(Object.entries(DESIGNS))('%s', SLOW, (name, { pass, fail }) => {
  test('every design in the table has the same verdict with the challenge’s own seeds', async () => {
    const lesson = challengeNamed(name);
    for (const changes of pass) expect(missedGoals(await playDesign(lesson, changes))).toEqual([]);
    for (const [changes, missed] of fail)
      expect(missedGoals(await playDesign(lesson, changes))).toEqual(missed);
  });
});
