import type { LoadRemedy } from '../../../model/protocol/LoadRemedy.ts';
import { askInBackground } from '../link/backgroundHost.ts';
import type { RunSession } from '../session/session.ts';

/**
 * Tests the remedies for the workload's present problem. The background worker does that where it can,
 * because an overloaded run needs all the time of its own worker.
 *
 * @returns null if the tests were aborted, or gave no result
 */
export async function requestLoadRemedies(
  session: RunSession,
  signal: AbortSignal,
): Promise<readonly LoadRemedy[] | null> {
  const plan = await session.ask('load.plan', null);
  if (!plan.ok || plan.value === null) return null;
  const inBackground: RunSession['ask'] = (...request) =>
    askInBackground(session.workspace, ...request);
  for (const ask of plan.value.needsOpenRun ? [session.ask] : [inBackground, session.ask]) {
    if (signal.aborted) break;
    const cancel = (): void => void ask('load.remedies', null);
    signal.addEventListener('abort', cancel);
    const answer = await ask('load.remedies', plan.value);
    signal.removeEventListener('abort', cancel);
    if (answer.ok) return signal.aborted ? null : answer.value;
    if (answer.error.code !== 'hostGone') break;
  }
  return null;
}
