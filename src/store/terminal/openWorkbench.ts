/** Opens the workbench. The first screen loads this module, so the code that types is fetched later. */
import { TERMINAL_INPUT } from '../../protocol/terminal/TerminalInput.ts';
import { EMBEDDING } from '../embedding.ts';
import { layoutStore, showWorkbench } from '../layout.ts';
import { isLessonOpen, lessonStore } from '../lesson/lesson.ts';
import { notify } from '../notices.ts';
import { inputsOfBranch, runStore } from '../run.ts';
import { terminalStore } from './terminals.ts';

/** The ID of the active terminal's text box. */
export const INPUT_ID = 'console-input';

let isFocusWanted = false;

/** Lessons, challenges and a bridge's simulation have only the redis-cli prompt. */
export function offersShell(): boolean {
  return !runStore.getState().isLive && !isLessonOpen(lessonStore.getState());
}

/** Shows the terminals, and moves the focus into the active one. */
export function openWorkbench(): void {
  showWorkbench('terminal');
  terminalStore.setState({ showsFiles: false });
  requestInputFocus();
}

/** Types at an idle shell prompt, in another terminal if the active one is busy. */
export function typeInTerminal(text: string): void {
  if (!offersShell()) return;
  openWorkbench();
  import('./terminalActions.ts').then(
    ({ typeAtIdlePrompt }) => typeAtIdlePrompt(text),
    () => notify('notLoaded', 'bad'),
  );
}

export function requestInputFocus(): void {
  isFocusWanted = true;
  // A menu or a panel that is closing may hold the focus until the next animation frame.
  globalThis.requestAnimationFrame?.(() => takeInputFocus(document.getElementById(INPUT_ID)));
}

/** Gives the text box the focus that was requested. The text box may load later than the request. */
export function takeInputFocus(input: HTMLElement | null): void {
  if (input === null || !isFocusWanted) return;
  input.focus();
  isFocusWanted = document.activeElement !== input;
}

/** Prepares the terminals for a run that has just been opened, and shows them if the run uses them. */
export function resetWorkbench(): void {
  const { setup, transport } = runStore.getState();
  const inputs = inputsOfBranch().filter(({ input }) => TERMINAL_INPUT.test(input.type));
  const typed = inputs.flatMap(({ input }) => (input.type === 'terminal.type' ? input.text : []));
  const usesShell = offersShell() && (setup?.lab === true || inputs.length > 0);
  terminalStore.setState({
    recent: [1],
    sent: [],
    showsFiles: false,
    isAtConsole: !usesShell,
    // The worker reports only terminals that are open, and may already have done so for this run.
    ...(!inputs.some(({ atUs, input }) => 'terminal' in input && atUs <= transport.nowUs) && {
      views: [],
    }),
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
