/** The state of the picture's command box. The code that sends its commands is loaded on first use. */
import { hasTyped, onTypedCommand } from '../console/onTypedCommand.ts';
import type { RunSession } from '../session/session.ts';
import { createRunStore } from '../session/scoped.ts';
import { consoleStore } from '../console/consoleLog.ts';

/** The command that an empty box sends. */
export const EXAMPLE_WRITE = 'SET name Ada';

interface YouState {
  /** The text that has not been sent. */
  readonly draft: string;
  /** Whether the box has sent a command since it was cleared. The picture then follows the typed keys. */
  readonly isUsed: boolean;
  /** Whether a command has been typed since then, here or in the workbench. */
  readonly hasCommand: boolean;
}

const EMPTY: YouState = { draft: '', isUsed: false, hasCommand: false };

export const youStore = createRunStore<YouState>(
  (session) => ({ ...EMPTY, hasCommand: hasTyped(consoleStore.get(session)) }),
  noteTypedCommands,
);

export function clearYouBox(session: RunSession): void {
  youStore.set(session, EMPTY);
}

/** Lets the recipient of a shared run see the sender's commands and their replies. */
export function showRecordedCommands(session: RunSession): void {
  if (session.inputs.some(({ input }) => 'console' in input))
    youStore.set(session, { isUsed: true, hasCommand: true });
}

function noteTypedCommands(session: RunSession): void {
  onTypedCommand(session, () => youStore.set(session, { hasCommand: true }));
}
