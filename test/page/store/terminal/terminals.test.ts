import { expect, test } from 'vitest';
import type { TerminalUpdate } from '../../../../src/model/protocol/terminal/TerminalView.ts';
import { lessonStore } from '../../../../src/page/store/lesson/lesson.ts';
import { typeAtIdlePrompt, typeText } from '../../../../src/page/store/terminal/terminalActions.ts';
import {
  applyTerminals,
  findView,
  terminalStore,
} from '../../../../src/page/store/terminal/terminals.ts';
import { workspace } from '../../../support/workspace.ts';

function update(firstEntry: number, keptUntil: number, ...texts: string[]): TerminalUpdate {
  return {
    terminal: 1,
    machine: 0,
    isIdle: false,
    reader: 'none',
    prompt: '',
    command: 'yes',
    isEndless: false,
    directory: '/',
    unread: [],
    unreadCount: 0,
    screen: null,
    editing: null,
    firstEntry,
    keptUntil,
    added: texts.map((text) => ({ kind: 'output', text })),
  };
}

test('an update drops old entries, cuts rewound ones and appends the rest', () => {
  applyTerminals(workspace.session, [update(0, 0, 'a', 'b', 'c')]);
  applyTerminals(workspace.session, [update(1, 2, 'd')]);

  expect(findView(workspace.session, 1)?.entries).toMatchObject([{ text: 'b' }, { text: 'd' }]);
});

test('an idle terminal keeps its view while another one prints', () => {
  applyTerminals(workspace.session, [update(0, 0, 'a')]);
  const before = findView(workspace.session, 1);
  applyTerminals(workspace.session, [update(0, 1), { ...update(0, 0, 'b'), terminal: 2 }]);

  expect(findView(workspace.session, 1)).toBe(before);
});

test('a recipe is typed in a new terminal if the open one is busy', () => {
  applyTerminals(workspace.session, [update(0, 0)]);
  typeAtIdlePrompt(workspace.session, 'ls');

  expect(terminalStore.get(workspace.session).sent).toMatchObject([{ terminal: 2, text: 'ls' }]);
});

test('a lesson accepts no terminal input', () => {
  lessonStore.set(workspace, { isComing: true });
  void typeText(workspace.session, 1, 'ls');

  expect(terminalStore.get(workspace.session)).toMatchObject({ sent: [], isAtConsole: true });
});
