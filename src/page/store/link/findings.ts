/**
 * Routes the results of what-if simulations to the code that requested them last, regardless of
 * which worker or server computed them.
 */
import type { HostEvents } from '../../../model/protocol/messages.ts';
import type { Workspace } from '../session/session.ts';
import { perWorkspace } from '../session/scoped.ts';

export type FindingKind = 'diagnosis' | 'resilience' | 'upgrade';
export type FindingListeners = { [K in FindingKind]: (known: HostEvents[K]) => void };

export const findingListenersOf = perWorkspace((): FindingListeners => ({
  diagnosis: () => {},
  resilience: () => {},
  upgrade: () => {},
}));

export function routeFindings(workspace: Workspace): FindingListeners {
  return {
    diagnosis: (known) => findingListenersOf(workspace).diagnosis(known),
    resilience: (known) => findingListenersOf(workspace).resilience(known),
    upgrade: (known) => findingListenersOf(workspace).upgrade(known),
  };
}
