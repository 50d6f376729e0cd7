import { beforeEach, expect, test } from 'vitest';
import type { ConsoleReply } from '../../../../src/model/protocol/messages.ts';
import {
  applyConsoleReply,
  clearConsole,
  consoleStore,
  setPendingCommand,
} from '../../../../src/page/store/console/consoleLog.ts';
import { replaceWorkspace, workspace } from '../../../support/workspace.ts';

beforeEach(replaceWorkspace);

/** The console's pending state after replies of these kinds. */
function after(...kinds: readonly ConsoleReply['kind'][]): string {
  for (const kind of kinds)
    applyConsoleReply(workspace.session, { console: 0, node: 0, text: '', kind });
  return consoleStore.get(workspace.session).underWay;
}

test('a command waits until something is answered, also where it was redirected to', () => {
  setPendingCommand(workspace.session, 'answer');
  expect(after('redirect')).toBe('answer');
  expect(after('reply')).toBe('nothing');
});

test('a subscription continues until an error or a disconnect', () => {
  setPendingCommand(workspace.session, 'messages');
  expect(after('reply', 'reply')).toBe('messages');
  expect(after('connection')).toBe('nothing');
  setPendingCommand(workspace.session, 'messages');
  expect(after('error')).toBe('nothing');
});

test('a cleared console keeps waiting', () => {
  setPendingCommand(workspace.session, 'answer');
  clearConsole(workspace.session);
  expect(after()).toBe('answer');
});

test('a background job prints to the console without changing its pending state', () => {
  setPendingCommand(workspace.session, 'answer');
  applyConsoleReply(workspace.session, {
    console: 1,
    node: -1,
    text: 'Moving slot 5\n',
    kind: 'output',
  });
  applyConsoleReply(workspace.session, { console: 1, node: -1, text: '', kind: 'ended' });

  expect(consoleStore.get(workspace.session)).toMatchObject({
    underWay: 'answer',
    entries: [{ text: 'Moving slot 5\n' }],
  });
});

test("a job's output stays in one block until it ends", () => {
  setPendingCommand(workspace.session, 'program');
  for (const text of ['Waiting', '.', '.\n[OK]\n'])
    applyConsoleReply(workspace.session, { console: 0, node: -1, text, kind: 'output' });
  expect(after()).toBe('program');
  expect(after('ended')).toBe('nothing');
  expect(consoleStore.get(workspace.session).entries.map(({ text }) => text)).toEqual([
    'Waiting..\n[OK]\n',
  ]);
});
