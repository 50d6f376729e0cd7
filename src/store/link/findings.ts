/**
 * Routes the results of what-if simulations to the code that requested them last, regardless of
 * which worker or server computed them.
 */
import type { HostEvents } from '../../protocol/messages.ts';

export type Finding = 'diagnosis' | 'resilience' | 'upgrade';
export type FindingListeners = { [K in Finding]: (known: HostEvents[K]) => void };

export const findingListeners: FindingListeners = {
  diagnosis: () => {},
  resilience: () => {},
  upgrade: () => {},
};

export const FINDINGS: FindingListeners = {
  diagnosis: (known) => findingListeners.diagnosis(known),
  resilience: (known) => findingListeners.resilience(known),
  upgrade: (known) => findingListeners.upgrade(known),
};
