/**
 * Operators' programs that the page starts: like a shell's jobs with `&` they run beside the console, which shows what
 * they print and stays free for commands. One at a time.
 */
import type { OperatorView } from '../../protocol/SlotMigration.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import { giveInput } from '../actions.ts';
import { appendEntry } from './consoleLog.ts';
import { interruptConsole } from './interruptConsole.ts';
import { runStore } from '../run.ts';

/** The console's own programs run at 0. */
const JOB_CONSOLE = 1;

/** @returns false when it was refused, or one runs already */
export async function startJob(node: NodeIndex, argv: readonly string[]): Promise<boolean> {
  if (jobOf(runStore.getState().summary?.operators ?? []) !== undefined) return false;
  appendEntry('prompt', `${argv.join(' ')} &`, '$ ');
  return giveInput({ type: 'console.command', console: JOB_CONSOLE, node, argv, follow: false });
}

/** The job that runs, if one does. */
export function jobOf(operators: readonly OperatorView[]): OperatorView | undefined {
  return operators.find(({ console, state }) => console === JOB_CONSOLE && state !== 'ended');
}

/** Stops the program, or lets it go on, like Ctrl-Z and `fg`. */
export function stopProgram({ console }: OperatorView): Promise<boolean> {
  return giveInput({ type: 'console.interrupt', console, how: 'stop' });
}

export function continueProgram({ console }: OperatorView): Promise<boolean> {
  return giveInput({ type: 'console.interrupt', console, how: 'continue' });
}

/** It ends where it is: nobody closes the slot that it has opened. */
export async function killProgram({ console }: OperatorView): Promise<void> {
  if (console !== JOB_CONSOLE) return interruptConsole();
  appendEntry('note', '^C');
  await giveInput({ type: 'console.interrupt', console });
}

/** Answers the program's question. */
export function answerProgram({ console }: OperatorView, line: string): Promise<boolean> {
  appendEntry('prompt', line, '> ');
  return giveInput({ type: 'console.command', console, node: 0, argv: [line], follow: false });
}
