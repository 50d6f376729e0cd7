import { consoleStore, type ConsoleLogState } from './consoleLog.ts';
import type { RunSession } from '../session/session.ts';

/** Calls the listener whenever the console echoes a command. Returns a function that unsubscribes. */
export function onTypedCommand(session: RunSession, listener: () => void): () => void {
  return consoleStore.subscribe(session, ({ entries }, before) => {
    const last = entries.at(-1);
    if (last?.kind === 'prompt' && last.id !== before.entries.at(-1)?.id) listener();
  });
}

export function hasTyped({ entries }: ConsoleLogState): boolean {
  return entries.some(({ kind }) => kind === 'prompt');
}
