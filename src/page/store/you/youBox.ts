/** The state of the picture's command box. The code that sends its commands is loaded on first use. */
import { createStore } from 'zustand/vanilla';
import { onTypedCommand } from '../console/onTypedCommand.ts';
import { inputsOfBranch, runStore } from '../run.ts';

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

export const youStore = createStore<YouState>()(() => EMPTY);

export function clearYouBox(): void {
  youStore.setState(EMPTY);
}

/** Lets the recipient of a shared run see the sender's commands and their replies. */
export function showRecordedCommands(): void {
  if (inputsOfBranch().some(({ input }) => 'console' in input))
    youStore.setState({ isUsed: true, hasCommand: true });
}

onTypedCommand(() => youStore.setState({ hasCommand: true }));
runStore.subscribe(({ generation }, before) => generation !== before.generation && clearYouBox());
