import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import '../../../../src/simulator/lab/register.ts';
import { writeResult } from '../../../../src/model/formats/homework/resultText.ts';
import { giveInput } from '../../../../src/page/store/actions.ts';
import {
  challengeRecord,
  recordLinesShown,
} from '../../../../src/page/store/challenge/challengeRecords.ts';
import {
  attemptedChallenge,
  undoAction,
} from '../../../../src/page/store/challenge/playChallenge.ts';

import { ownResult } from '../../../../src/page/store/homework/ownWork.ts';
import { leaveLesson, playLesson } from '../../../../src/page/store/lesson/playLesson.ts';
import { typeText } from '../../../../src/page/store/terminal/terminalActions.ts';
import { csvLinesOf } from '../../../support/classWords.ts';
import { LAB_TEXT, lessonIn } from '../../../support/documentedChallenges.ts';
import { stubStorage } from '../../../support/homework.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { replayedTable } from '../../../support/replayedTable.ts';
import { workspace } from '../../../support/workspace.ts';
import { watchChallenge } from '../../../../src/page/store/challenge/watchChallenge.ts';

const LAB = lessonIn(LAB_TEXT);
const POLL = { timeout: 30_000 };
let host: QuickHost;

beforeEach(async () => {
  stubStorage();
  host = await QuickHost.connect();
  watchChallenge(workspace);
  await openLab();
});
afterEach(() => {
  leaveLesson(workspace);
  host.terminate();
  vi.unstubAllGlobals();
});

const reached = () => workspace.session.state.summary?.progress?.reached;

async function openLab(): Promise<void> {
  await playLesson(workspace, LAB);
  await expect.poll(() => attemptedChallenge(workspace), POLL).not.toBeNull();
}

async function exportedRow(): Promise<string | undefined> {
  const scope = { exercises: [{ lesson: LAB, seed: 42 }], assignment: null, seedName: 'Ada' };
  const text = await writeResult({ ...ownResult(scope), name: 'Ada' });
  return csvLinesOf(await replayedTable(text, [LAB]))[1];
}

test("the manual's lab is resumed, handed in and replayed", async () => {
  await typeText(
    workspace.session,
    1,
    'redis-server --port 6380 --replicaof 127.0.0.1 6379 --daemonize yes',
  );
  await expect.poll(reached, POLL).toBe(1);
  expect(await exportedRow()).toMatch(/^Ada,0,unsolved,1,2,0,42,,,/);

  leaveLesson(workspace);
  await openLab();
  expect(reached()).toBe(1);
  expect(await giveInput(workspace.session, { type: 'node.kill', node: 0 })).toBe(false);
  recordLinesShown(LAB, 42, 1);
  recordLinesShown(LAB, 42, 1);
  await typeText(workspace.session, 1, 'redis-cli -p 6380 replicaof no one; redis-cli shutdown');
  await expect.poll(() => challengeRecord(LAB, 42).mark, POLL).toBe('solvedWithHints');
  await undoAction(workspace);

  expect(reached()).toBe(1);
  expect(await exportedRow()).toMatch(/^Ada,1,solved,2,2,1,42,,solvedWithHints,/);
});

test('an unattended lab pauses, and the next line resumes it', async () => {
  await workspace.ask('transport.speed', { speed: 100 });
  await expect.poll(() => workspace.session.state.transport.nowUs, POLL).toBeGreaterThan(420e6);
  await expect.poll(() => workspace.session.state.transport.playing, POLL).toBe(false);

  await typeText(
    workspace.session,
    1,
    'redis-server --port 6380 --replicaof 127.0.0.1 6379 --daemonize yes',
  );

  await expect.poll(reached, POLL).toBe(1);
});
