import { giveInput } from '../actions.ts';
import { appendEntry, consoleStore } from './consoleLog.ts';
import type { RunSession } from '../session/session.ts';

/**
 * Handles Ctrl-C: cancels the pending command or message stream. Does nothing if the console is
 * idle.
 */
export function interruptConsole(session: RunSession): void {
  if (consoleStore.get(session).underWay === 'nothing') return;
  appendEntry(session, 'note', '^C');
  consoleStore.set(session, { underWay: 'nothing', unread: [] });
  void giveInput(session, { type: 'console.interrupt', console: 0 });
}
