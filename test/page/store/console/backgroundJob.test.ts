import { afterEach, beforeEach, expect, test } from 'vitest';
import type { OperatorView } from '../../../../src/model/protocol/SlotMigration.ts';
import {
  answerProgram,
  continueProgram,
  jobOf,
  killProgram,
  startJob,
  stopProgram,
} from '../../../../src/page/store/console/backgroundJob.ts';
import { consoleStore, setPendingCommand } from '../../../../src/page/store/console/consoleLog.ts';
import { emptySummary } from '../../../support/emptySummary.ts';
import { FakeHost } from '../../../support/fakeHost.ts';
import { replaceWorkspace, workspace } from '../../../support/workspace.ts';
import { connectHost } from '../../../../src/page/store/session/connectHost.ts';

const JOB: OperatorView = {
  console: 1,
  argv: ['redis-cli'],
  state: 'running',
  startedAtUs: 0,
  endedAtUs: -1,
  transfers: [],
  done: 0,
  answers: { ok: 0, moved: 0, ask: 0, errors: 0 },
};

let host: FakeHost;
const given = () =>
  host.asked.filter(({ name }) => name === 'input.give').map(({ payload }) => payload);

beforeEach(async () => {
  host = new FakeHost();
  const ready = connectHost(workspace, host);
  host.start();
  host.terminate();
  await ready;
});
afterEach(() => {
  replaceWorkspace();
});

test('a job starts in the background, and only one at a time', async () => {
  expect(await startJob(workspace.session, 0, ['redis-cli', '--cluster', 'fix'])).toBe(true);
  workspace.session.setState({ summary: { ...emptySummary, operators: [JOB] } });

  expect(await startJob(workspace.session, 0, ['redis-cli', '--cluster', 'check'])).toBe(false);
  expect(given()).toEqual([expect.objectContaining({ type: 'console.command', console: 1 })]);
  expect(consoleStore.get(workspace.session).entries[0]?.text).toBe('redis-cli --cluster fix &');
  expect(jobOf([{ ...JOB, state: 'ended' }])).toBeUndefined();
});

test('a job is stopped, resumed, answered and killed at its own console', async () => {
  await stopProgram(workspace.session, JOB);
  await continueProgram(workspace.session, JOB);
  await answerProgram(workspace.session, JOB, 'yes');
  await killProgram(workspace.session, JOB);

  expect(given()).toEqual([
    { type: 'console.interrupt', console: 1, how: 'stop' },
    { type: 'console.interrupt', console: 1, how: 'continue' },
    { type: 'console.command', console: 1, node: 0, argv: ['yes'], follow: false },
    { type: 'console.interrupt', console: 1 },
  ]);
});

test('a typed job ends as with Ctrl-C and frees the console', async () => {
  setPendingCommand(workspace.session, 'program');
  await killProgram(workspace.session, { ...JOB, console: 0 });

  expect(given()).toEqual([{ type: 'console.interrupt', console: 0 }]);
  expect(consoleStore.get(workspace.session).underWay).toBe('nothing');
});
