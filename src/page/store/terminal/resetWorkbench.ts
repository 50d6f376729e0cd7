import { TERMINAL_INPUT } from '../../../model/protocol/terminal/TerminalInput.ts';
import { EMBEDDING } from '../embedding.ts';
import { layoutStore } from '../layout.ts';
import { requestInputFocus } from './inputFocus.ts';
import { offersShell } from './offersShell.ts';
import { terminalStore } from './terminals.ts';
import type { RunSession } from '../session/session.ts';

/** Prepares the terminals for a run that has just been opened, and shows them if the run uses them. */
export function resetWorkbench(session: RunSession): void {
  const { setup } = session.state;
  const inputs = session.inputs.filter(({ input }) => TERMINAL_INPUT.test(input.type));
  const typed = inputs.flatMap(({ input }) => (input.type === 'terminal.type' ? input.text : []));
  const usesShell = offersShell(session) && (setup?.lab === true || inputs.length > 0);
  terminalStore.set(session, {
    isAtConsole: !usesShell,
    ...(typed.length > 0 && { history: typed }),
  });
  if (!usesShell || EMBEDDING !== null) return;
  // This is not remembered, so the next visit begins without the workbench.
  layoutStore.setState(({ openDocks, workbenchPart }) => ({
    openDocks: [...new Set([...openDocks, 'console' as const])],
    sheetTab: 'console',
    workbenchPart: setup?.workload.application ? workbenchPart : 'terminal',
  }));
  if (inputs.length === 0) requestInputFocus();
}
