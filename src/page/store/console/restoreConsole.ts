import { consoleStore, type ConsoleLogState } from './consoleLog.ts';
import type { RunSession } from '../session/session.ts';

/**
 * Sets the console's output after a run has been reopened. The worker then sends the replies to all
 * the commands that it has replayed, so this waits until those have arrived, and replaces them.
 */
export async function restoreConsole(
  session: RunSession,
  state: Partial<ConsoleLogState>,
): Promise<void> {
  await session.ask('branch.list', null);
  consoleStore.set(session, { unread: [], ...state });
}
