import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { setupOf } from '../../../../src/model/formats/lessons/setupOf.ts';
import { WRITES_REJECTED as FIX } from '../../../../src/content/lessons/challenges/fix/writesRejected.ts';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import { openRun } from '../../../../src/page/store/actions.ts';
import {
  challengeRecord,
  recordCheck,
  recordHints,
} from '../../../../src/page/store/challenge/challengeRecords.ts';
import { workOn } from '../../../../src/page/store/homework/ownWork.ts';
import { bestMark } from '../../../../src/page/store/lesson/lessonsDone.ts';
import { leaveLesson, playLesson } from '../../../../src/page/store/lesson/playLesson.ts';
import { QUIZ, stubStorage } from '../../../support/homework.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { workspace } from '../../../support/workspace.ts';

const ASSIGNED_SEED = 7;

let host: QuickHost;
beforeEach(async () => {
  stubStorage();
  host = await QuickHost.connect();
});
afterEach(async () => {
  await openRun(workspace, DEFAULT_SETUP, [], 0);
  host.terminate();
  vi.unstubAllGlobals();
});

const solve = (actions: number) =>
  recordCheck(FIX, ASSIGNED_SEED, { inputs: [], checkedAtUs: actions }, actions);

async function leave(): Promise<void> {
  leaveLesson(workspace);
  await workspace.ask('transport.pause', null);
}

test.each([
  ['leaving the challenge', 3, leave],
  ['opening another lesson', 0, () => playLesson(workspace, QUIZ)],
  ['opening another run', 0, () => openRun(workspace, DEFAULT_SETUP, [], 0)],
  ['opening its run as a link does', 3, () => openRun(workspace, setupOf(FIX), [], 0)],
])('%s counts as %i hints with every seed', async (_, hints, act) => {
  await playLesson(workspace, FIX);
  await act();

  expect(challengeRecord(FIX, ASSIGNED_SEED).hintsShown).toBe(hints);
  expect(solve(1)).toBe(hints > 0 ? 'solvedWithHints' : 'solvedWithinTarget');
});

test('leaving a solved challenge counts as no hint', async () => {
  await playLesson(workspace, FIX);
  solve(1);
  await leave();

  expect(challengeRecord(FIX, 42).hintsShown).toBe(0);
});

test('a hint outside the assignment counts, but does not lower an earlier mark', () => {
  expect(solve(3)).toBe('solved');
  recordHints(FIX, 42, 1);

  expect([solve(1), bestMark(FIX.name)]).toEqual(['solvedWithHints', 'solved']);
  expect(workOn({ lesson: FIX, seed: ASSIGNED_SEED })).toMatchObject({
    effort: 'own',
    solution: { checkedAtUs: 3 },
    hints: 1,
  });
});
