/** The user's actions on a lab's machines. */
import type { MachineInput } from '../../../model/protocol/terminal/TerminalInput.ts';
import { giveInput } from '../actions.ts';
import { playUntilWaiting } from './playUntilWaiting.ts';
import { openTerminal, showTerminal } from './terminalActions.ts';
import { findView, listTerminals, terminalStore } from './terminals.ts';
import type { RunSession } from '../session/session.ts';

/** In a paused run, the lines that have waited for an answer continue. */
export async function changeMachine(session: RunSession, input: MachineInput): Promise<void> {
  const waiting = terminalStore.get(session).views.filter(({ reader }) => reader === 'answer');
  if (await giveInput(session, input))
    for (const { terminal } of waiting) playUntilWaiting(session, terminal);
}

/** @param machine the number that the new machine gets */
export async function addMachine(session: RunSession, machine: number): Promise<void> {
  if (await giveInput(session, { type: 'machine.add' })) openTerminal(session, machine);
}

/** Shows a terminal on this machine, and opens one if there is none. */
export function showMachine(session: RunSession, machine: number): void {
  const terminal = listTerminals(session).find(
    (one) => (findView(session, one)?.machine ?? 0) === machine,
  );
  if (terminal === undefined) openTerminal(session, machine);
  else showTerminal(session, terminal);
}
