/**
 * Requests what-if simulations of the open run in its current state. They run in the background
 * worker, or in the bridge server if the page is attached to one.
 */
import type { Answer } from '../../../model/protocol/messages.ts';
import { tooLargeToTry } from '../../../analysis/runs/tooLargeToTry.ts';
import { askInBackground } from './backgroundHost.ts';
import { findingListenersOf, type FindingListeners } from './findings.ts';
import type { RunSession } from '../session/session.ts';

const REQUESTS = { diagnosis: 'run.diagnose', resilience: 'run.resilience' } as const;

/** Whether the open run is small enough for what-if simulations. */
export function canRunWhatIfs(session: RunSession): boolean {
  return tooLargeToTry(session.state.setup?.processes.length ?? 0) === null;
}

/** @param listener receives partial results as they arrive */
export function requestWhatIfs<K extends keyof typeof REQUESTS>(
  session: RunSession,
  finding: K,
  listener: FindingListeners[K],
): Promise<Answer<null>> {
  const { setup, isLive, transport } = session.state;
  const name: (typeof REQUESTS)[keyof typeof REQUESTS] = REQUESTS[finding];
  findingListenersOf(session.workspace)[finding] = listener;
  // The open run's worker checks the resilience of a large run, because that needs no copy of it.
  const isCounted = finding === 'resilience' && !canRunWhatIfs(session);
  if (isLive || isCounted || setup === null) return session.ask(name, null);
  return askInBackground(session.workspace, name, {
    setup,
    inputs: session.inputs,
    atUs: Math.floor(transport.nowUs),
  });
}
