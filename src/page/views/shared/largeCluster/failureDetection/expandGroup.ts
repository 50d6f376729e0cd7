/**
 * The index of the group of nodes that the panel has expanded into individual rows. Groups are
 * ordered largest first.
 */
import type { RunSession } from '../../../../store/session/session.ts';
import { createRunStore } from '../../../../store/session/scoped.ts';
import { useScopedStore } from '../../../../store/session/context.ts';

const store = createRunStore<{ readonly place: number }>(() => ({ place: 0 }));

export function expandGroup(session: RunSession, place: number): void {
  store.set(session, { place });
}

/** @param count the current number of observer groups; the index is clamped to the last group */
export function useExpandedGroup(count: number): number {
  return useScopedStore(store, ({ place }) => Math.min(place, count - 1));
}
