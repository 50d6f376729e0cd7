/**
 * Runs the `redis-cli --cluster` jobs that the page starts. Like shell jobs started with `&`, they
 * run in the background: the console shows their output and remains available for commands. Only
 * one job runs at a time.
 */
import type { OperatorView } from '../../../model/protocol/SlotMigration.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { giveInput } from '../actions.ts';
import { appendEntry } from './consoleLog.ts';
import { interruptConsole } from './interruptConsole.ts';
import type { RunSession } from '../session/session.ts';

/** The console ID of background jobs. Foreground programs use console 0. */
const JOB_CONSOLE = 1;

/** @returns false if the job was rejected or another job is already running */
export async function startJob(
  session: RunSession,
  node: NodeIndex,
  argv: readonly string[],
): Promise<boolean> {
  if (jobOf(session.state.summary?.operators ?? []) !== undefined) return false;
  appendEntry(session, 'prompt', `${argv.join(' ')} &`, '$ ');
  return giveInput(session, {
    type: 'console.command',
    console: JOB_CONSOLE,
    node,
    argv,
    follow: false,
  });
}

/** Returns the running background job, if any. */
export function jobOf(operators: readonly OperatorView[]): OperatorView | undefined {
  return operators.find(({ console, state }) => console === JOB_CONSOLE && state !== 'ended');
}

/** Whether a job was started on one of the page's consoles, and not by an operation. */
export function isConsoleJob({ console }: OperatorView): boolean {
  return console <= JOB_CONSOLE;
}

/** Suspends a running redis-cli job, like Ctrl-Z. `continueProgram` resumes it, like `fg`. */
export function stopProgram(session: RunSession, { console }: OperatorView): Promise<boolean> {
  return giveInput(session, { type: 'console.interrupt', console, how: 'stop' });
}

export function continueProgram(session: RunSession, { console }: OperatorView): Promise<boolean> {
  return giveInput(session, { type: 'console.interrupt', console, how: 'continue' });
}

/** Kills a running redis-cli job immediately. A slot that it was migrating stays open. */
export async function killProgram(session: RunSession, { console }: OperatorView): Promise<void> {
  if (console !== JOB_CONSOLE) return interruptConsole(session);
  appendEntry(session, 'note', '^C');
  await giveInput(session, { type: 'console.interrupt', console });
}

/** Sends the user's answer to a confirmation prompt of a running redis-cli job. */
export function answerProgram(
  session: RunSession,
  { console }: OperatorView,
  line: string,
): Promise<boolean> {
  appendEntry(session, 'prompt', line, '> ');
  return giveInput(session, {
    type: 'console.command',
    console,
    node: 0,
    argv: [line],
    follow: false,
  });
}
