/**
 * Requests what-if simulations of the open run in its current state. They run in the background
 * worker, or in the bridge server if the page is attached to one.
 */
import type { Answer } from '../../protocol/messages.ts';
import { tooLargeToTry } from '../../analysis/tooLargeToTry.ts';
import { notify } from '../notices.ts';
import { inputsOfBranch, runStore } from '../run.ts';
import { askInBackground } from './backgroundHost.ts';
import { findingListeners, type Finding, type FindingListeners } from './findings.ts';
import { askHost } from './link.ts';

const REQUESTS = { diagnosis: 'run.diagnose', resilience: 'run.resilience' } as const;

/**
 * Whether the open run is small enough for what-if simulations.
 *
 * @param showsReason whether to show a notice if the run is too large
 */
export function canRunWhatIfs(showsReason = false): boolean {
  const refusal = tooLargeToTry(runStore.getState().setup?.processes.length ?? 0);
  if (refusal !== null && showsReason)
    notify('error.tooLargeToTry', 'info', refusal.params, refusal.text);
  return refusal === null;
}

/** @param listener receives partial results as they arrive */
export function requestWhatIfs<K extends Finding>(
  finding: K,
  listener: FindingListeners[K],
): Promise<Answer<null>> {
  const { setup, isLive, transport } = runStore.getState();
  const name: (typeof REQUESTS)[Finding] = REQUESTS[finding];
  findingListeners[finding] = listener;
  if (isLive || setup === null) return askHost(name, null);
  return askInBackground(name, {
    setup,
    inputs: inputsOfBranch(),
    atUs: Math.floor(transport.nowUs),
  });
}
