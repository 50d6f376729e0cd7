/** Opens the workbench. The first screen loads this module, so the code that types is fetched later. */
import { showWorkbench } from '../layout.ts';
import { notify } from '../notices.ts';
import { requestInputFocus } from './inputFocus.ts';
import { offersShell } from './offersShell.ts';
import { terminalStore } from './terminals.ts';
import type { RunSession } from '../session/session.ts';

/** Shows the terminals, and moves the focus into the active one. */
export function openWorkbench(session: RunSession): void {
  showWorkbench(session, 'terminal');
  terminalStore.set(session, { showsFiles: false });
  requestInputFocus();
}

/** Types at an idle shell prompt, in another terminal if the active one is busy. */
export function typeInTerminal(session: RunSession, text: string): void {
  if (!offersShell(session)) return;
  openWorkbench(session);
  import('./terminalActions.ts').then(
    ({ typeAtIdlePrompt }) => typeAtIdlePrompt(session, text),
    () => notify('notLoaded', 'bad'),
  );
}
