/** The user's actions in a terminal's shell. */
import { machineAround } from '../lab/labMachines.ts';
import type {
  ProjectInput,
  TerminalInput,
  TerminalKey,
} from '../../../model/protocol/terminal/TerminalInput.ts';
import { TERMINALS_MAX } from '../../../model/protocol/terminal/terminalLimits.ts';
import { giveInput } from '../actions.ts';
import { keepEntriesAbove, withLine } from '../console/consoleLog.ts';
import { nextSummary } from '../nextSummary.ts';
import { notify } from '../notices.ts';
import { endSlowMotion } from '../time/slowMotion.ts';
import { offersShell } from './offersShell.ts';
import { requestInputFocus } from './inputFocus.ts';
import { playUntilWaiting } from './playUntilWaiting.ts';
import {
  activateTerminal,
  findView,
  listTerminals,
  terminalStore,
  activeMachine,
} from './terminals.ts';
import type { RunSession } from '../session/session.ts';

/** @returns false if the text was rejected */
export function typeText(session: RunSession, terminal: number, text: string): Promise<boolean> {
  if (terminal === 1 && offersShell(session)) {
    terminalStore.set(session, { isAtConsole: false });
    keepEntriesAbove(session);
  }
  return send(session, { type: 'terminal.type', terminal, text });
}

export function pressKey(
  session: RunSession,
  terminal: number,
  key: TerminalKey,
): Promise<boolean> {
  return send(session, { type: 'terminal.key', terminal, key });
}

export function sendProject(session: RunSession, project: ProjectInput): Promise<boolean> {
  showTerminal(session, project.terminal);
  return send(session, project);
}

async function send(
  session: RunSession,
  input: Extract<TerminalInput, { terminal: number }>,
): Promise<boolean> {
  if (!offersShell(session)) return false;
  terminalStore.set(session, ({ sent }) => ({ sent: [...sent, input] }));
  const forget = (): void =>
    terminalStore.set(session, ({ sent }) => ({ sent: sent.filter((one) => one !== input) }));
  await endSlowMotion(session.workspace);
  if (!(await giveInput(session, input))) {
    forget();
    return false;
  }
  void nextSummary(session).then(forget);
  playUntilWaiting(session, input.terminal);
  return true;
}

export function rememberShellLine(session: RunSession, line: string): void {
  terminalStore.set(session, ({ history }) => ({ history: withLine(history, line) }));
}

export function showTerminal(session: RunSession, terminal: number): void {
  activateTerminal(session, terminal);
  requestInputFocus();
}

/** @returns the new terminal's number, or null if no more can be opened */
export function openTerminal(
  session: RunSession,
  machine = machineAround(session.state.summary, activeMachine(session)),
): number | null {
  const open = listTerminals(session);
  for (let terminal = 2; terminal <= TERMINALS_MAX; terminal++) {
    if (open.includes(terminal)) continue;
    if (machine > 0) void send(session, { type: 'terminal.open', terminal, machine });
    showTerminal(session, terminal);
    return terminal;
  }
  notify('tooManyTerminals', 'info', { max: TERMINALS_MAX });
  return null;
}

export async function closeTerminal(session: RunSession, terminal: number): Promise<void> {
  if (
    findView(session, terminal) !== undefined &&
    !(await send(session, { type: 'terminal.close', terminal }))
  )
    return;
  terminalStore.set(session, ({ recent }) => ({
    recent: recent.filter((one) => one !== terminal),
  }));
  requestInputFocus();
}

export function typeAtIdlePrompt(session: RunSession, text: string): void {
  const terminal =
    listTerminals(session).find((terminal) => isIdle(session, terminal)) ?? openTerminal(session);
  if (terminal === null) return;
  showTerminal(session, terminal);
  rememberShellLine(session, text);
  void typeText(session, terminal, text);
}

function isIdle(session: RunSession, terminal: number): boolean {
  if (terminalStore.get(session).sent.some((one) => one.terminal === terminal)) return false;
  return findView(session, terminal)?.isIdle ?? true;
}
