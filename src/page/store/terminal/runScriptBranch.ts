import type { ScriptBranch } from '../../../model/formats/runs/scriptBranch.ts';
import { requestOrNotify } from '../actions.ts';
import { clearSelection } from '../selection.ts';
import { cursorStore } from '../time/cursor.ts';
import { openWorkbench } from './openWorkbench.ts';
import { activateTerminal, terminalStore } from './terminals.ts';
import type { RunSession } from '../session/session.ts';

/** Rewinds the run to the start of an operation, and plays its script in a terminal. */
export async function runScriptBranch(
  session: RunSession,
  { atUs, inputs, terminal }: ScriptBranch,
): Promise<void> {
  clearSelection(session);
  cursorStore.set(session, { atUs: null });
  if (!(await requestOrNotify(session, 'run.again', { atUs, inputs })).ok) return;
  await requestOrNotify(session, 'transport.seek', { atUs: inputs.at(-1)?.atUs ?? atUs });
  if (terminal === 1) terminalStore.set(session, { isAtConsole: false });
  activateTerminal(session, terminal);
  openWorkbench(session);
  await requestOrNotify(session, 'transport.play', null);
}
