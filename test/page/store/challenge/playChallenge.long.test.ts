import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Lesson } from '../../../../src/model/formats/lessons/Lesson.ts';
import { giveInput, openRun } from '../../../../src/page/store/actions.ts';
import { challengeRecord } from '../../../../src/page/store/challenge/challengeRecords.ts';
import {
  attemptStore,
  checkSolution,
  chooseDesign,
  restartChallenge,
  showNextHint,
  undoAction,
} from '../../../../src/page/store/challenge/playChallenge.ts';
import {
  returnFromTest,
  skipTest,
  testSolution,
} from '../../../../src/page/store/challenge/playTest.ts';
import { shownTestStore } from '../../../../src/page/store/challenge/shownTest.ts';
import { consoleStore } from '../../../../src/page/store/console/consoleLog.ts';
import { submitConsoleLine, typeAt } from '../../../../src/page/store/console/submitConsoleLine.ts';
import { lessonProgress } from '../../../../src/page/store/lesson/lessonsDone.ts';
import {
  leaveLesson,
  playLesson,
  returnToLesson,
} from '../../../../src/page/store/lesson/playLesson.ts';
import { provideBackgroundHost } from '../../../../src/page/store/link/backgroundHost.ts';
import { noticeStore } from '../../../../src/page/store/notices.ts';
import { planFault } from '../../../../src/page/store/runFault.ts';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import { DESIGN_TEXT, FIX_TEXT, lessonIn } from '../../../support/documentedChallenges.ts';
import { SURVIVE_A_SITE } from '../../../../src/content/lessons/challenges/design/surviveASite.ts';
import { LESSON_SEED } from '../../../../src/page/store/lesson/lesson.ts';
import { remember } from '../../../../src/page/store/remembered.ts';
import { QuickHost } from '../../../support/quickHost.ts';
import { stubStorage } from '../../../support/homework.ts';
import { workspace } from '../../../support/workspace.ts';
import { watchChallenge } from '../../../../src/page/store/challenge/watchChallenge.ts';

const FIX = lessonIn(FIX_TEXT);
const B = 1;
const REPAIR = 'CONFIG SET min-replicas-to-write 0';
const hosts: QuickHost[] = [];

beforeEach(async () => {
  stubStorage();
  vi.stubGlobal('navigator', { hardwareConcurrency: 1 });
  hosts.push(await QuickHost.connect());
  watchChallenge(workspace);
  provideBackgroundHost(() => {
    hosts.push(new QuickHost());
    return hosts.at(-1)!;
  });
});
afterEach(() => {
  leaveLesson(workspace);
  for (const host of hosts.splice(0)) host.terminate();
  provideBackgroundHost(() => expect.unreachable());
  vi.unstubAllGlobals();
});

const isSolved = (): boolean | undefined => {
  const verdict = attemptStore.get(workspace).checked?.verdict;
  return verdict?.ok ? verdict.value.isSolved : undefined;
};

test('a challenge counts as done only after a check that succeeds', async () => {
  await playLesson(workspace, FIX);
  await checkSolution(workspace);

  expect([isSolved(), lessonProgress().done]).toEqual([false, []]);
  await typeAt(workspace.session, B, REPAIR);
  await expect.poll(isSolved).toBeUndefined();
  await checkSolution(workspace);

  expect([isSolved(), lessonProgress().done]).toEqual([true, [FIX.name]]);
  expect(challengeRecord(FIX, 42)).toMatchObject({ checks: 2, solvedIn: 1 });
  expect(challengeRecord({ ...FIX, opensAtS: 11 }, 42).solvedIn).toBeNull();
});

test('a command gets its reply although the challenge is paused', async () => {
  await playLesson(workspace, FIX);

  await typeAt(workspace.session, B, 'PING');

  await expect.poll(() => consoleStore.get(workspace.session).entries.at(-1)?.text).toMatch(/PONG/);
  await expect.poll(() => workspace.session.state.transport.playing).toBe(false);
});

test('forbidden actions, and actions before the start, are refused with a reason', async () => {
  await playLesson(workspace, FIX);
  const refusals = [];

  await giveInput(workspace.session, { type: 'node.kill', node: B });
  refusals.push(noticeStore.getState().latest?.code);
  refusals.push(await submitConsoleLine(workspace.session, 'FLUSHALL', '> '));
  await workspace.ask('transport.seek', { atUs: 5_000_000 });
  await expect.poll(() => workspace.session.state.transport.nowUs).toBe(5_000_000);
  refusals.push(await submitConsoleLine(workspace.session, REPAIR, '> '));

  expect(refusals).toEqual(['whyNot_notAllowed', 'notAllowed', 'tooEarly']);
  expect(workspace.session.inputs).toHaveLength(1);
  expect(consoleStore.get(workspace.session).underWay).toBe('nothing');
  expect(planFault(workspace.session, 'kill', [B])).toEqual({
    canAct: false,
    whyNot: 'notAllowed',
  });
});

test('the cause of an incident is hidden until the learner leaves the challenge', async () => {
  const causesAt = async (atUs: number) => {
    await workspace.ask('transport.seek', { atUs });
    await expect.poll(() => workspace.session.state.summary?.nowUs).toBe(atUs);
    return workspace.session.state.summary?.causes;
  };
  await playLesson(workspace, FIX);

  expect(await causesAt(11_000_000)).toEqual([]);
  leaveLesson(workspace);
  expect(await causesAt(10_500_000)).toHaveLength(1);
});

test('the attempt and the hints are restored on return, until the learner starts over', async () => {
  await playLesson(workspace, FIX);
  await typeAt(workspace.session, B, REPAIR);
  showNextHint(workspace);
  await expect.poll(() => challengeRecord(FIX, 42).draft).not.toBeNull();
  await openRun(workspace, DEFAULT_SETUP, [
    { atUs: 20_000_000, input: { type: 'node.kill', node: 0 } },
  ]);
  await workspace.ask('transport.pause', null);

  await playLesson(workspace, FIX);

  await expect
    .poll(() => workspace.session.inputs.map(({ input }) => input.type))
    .toEqual(['console.command', 'console.command']);
  expect(attemptStore.get(workspace).hintsShown).toBe(1);
  await restartChallenge(workspace);
  expect([workspace.session.inputs.length, challengeRecord(FIX, 42).draft]).toEqual([1, null]);
});

/** Its only goal kills the replica of B, and is missed. */
const WITH_FAULTS: Lesson = {
  ...FIX,
  challenge: {
    level: 'fix',
    par: 1,
    hints: [],
    allows: ['CONFIG SET'],
    settlesS: 1,
    goals: [{ text: FIX.title, faults: ['0 kill B/1'], isTrue: { not: { event: 'fault.kill' } } }],
  },
};

async function skipToVerdict(): Promise<void> {
  const tested = testSolution(workspace);
  skipTest(workspace);
  await tested;
}

const inputTypes = (): readonly string[] => workspace.session.inputs.map(({ input }) => input.type);

test('the faults of a test never become the actions of the learner', async () => {
  await playLesson(workspace, WITH_FAULTS);
  await typeAt(workspace.session, B, REPAIR);
  await expect.poll(() => consoleStore.get(workspace.session).entries.at(-1)?.text).toMatch(/OK/);
  const { entries } = consoleStore.get(workspace.session);

  await skipToVerdict();

  expect(shownTestStore.get(workspace)).toEqual({ phase: 'ended', decided: [false], goal: 0 });
  await expect.poll(inputTypes).toContain('node.kill');
  expect(await submitConsoleLine(workspace.session, REPAIR, '> ')).toBe('testShown');
  await Promise.all([returnFromTest(workspace), returnFromTest(workspace)]);
  expect([shownTestStore.get(workspace).phase, isSolved()]).toEqual(['none', false]);
  expect(inputTypes()).toEqual(['console.command', 'console.command']);
  expect(consoleStore.get(workspace.session).entries).toEqual(entries);
  expect(challengeRecord(WITH_FAULTS, 42).draft).toMatchObject({ inputs: { length: 1 } });
  await undoAction(workspace);
  expect([inputTypes(), isSolved()]).toEqual([['console.command'], undefined]);
});

test('leaving during a test ends it, and the challenge reopens without its faults', async () => {
  await playLesson(workspace, WITH_FAULTS);
  await skipToVerdict();

  leaveLesson(workspace);
  await returnToLesson(workspace);

  expect(shownTestStore.get(workspace).phase).toBe('none');
  await expect.poll(inputTypes).toEqual(['console.command']);
  await expect.poll(() => workspace.session.state.transport.nowUs).toBe(10_000_000);
});

test('the page shows the deployment that the learner has designed', async () => {
  await playLesson(workspace, lessonIn(DESIGN_TEXT));

  await chooseDesign(workspace, { options: [2] });

  expect(workspace.session.state.setup?.config['cluster-node-timeout']).toBe('200');
});

test('a placement that was chosen in the menus of an earlier release opens as moved nodes', async () => {
  remember(`challenge.survive-a-site.1j6ecug.${LESSON_SEED}`, { draft: { options: [1, 2, 2] } });

  await playLesson(workspace, SURVIVE_A_SITE);

  expect(attemptStore.get(workspace).design.moved).toEqual({ B: 1, C: 2, 'B/1': 2, 'C/1': 0 });
});

test('Undo removes only the last action, even if the page’s clock has not reached it', async () => {
  await playLesson(workspace, FIX);
  await typeAt(workspace.session, B, REPAIR);
  await workspace.ask('transport.seek', { atUs: 12_000_000 });
  await typeAt(workspace.session, B, 'CONFIG SET maxclients 500');
  const before = workspace.session.inputs;
  const nowUs = before.at(-1)!.atUs - 1;
  workspace.session.setState(({ transport }) => ({
    transport: { ...transport, nowUs, headUs: nowUs },
  }));

  await undoAction(workspace);

  expect(workspace.session.inputs).toEqual(before.slice(0, -1));
});
