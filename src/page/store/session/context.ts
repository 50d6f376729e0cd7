/** Gives the views their run. A part of the page shows another run by providing that run's session. */
import { createContext, use, useCallback } from 'react';
import { useStore } from 'zustand';
import { assert } from '../../../model/base/assert.ts';
import type { RunSession, Workspace } from './session.ts';
import type { ScopedStore } from './scoped.ts';
import type { RunState } from '../run.ts';

export const SessionContext = createContext<RunSession | null>(null);

export function useSession(): RunSession {
  const session = use(SessionContext);
  assert(session !== null, 'a view of a run is rendered inside a SessionContext');
  return session;
}

export function useWorkspace(): Workspace {
  return useSession().workspace;
}

export function useRun<T>(select: (state: RunState) => T): T {
  return useStore(useSession().store, select);
}

export function useScopedStore<Owner, State, Selected = State>(
  store: ScopedStore<Owner, State>,
  select = (state: State) => state as unknown as Selected,
): Selected {
  return useStore(store.seenFrom(useSession()), select);
}

/** Binds a function's first parameter. The result keeps its identity, as a subscription needs. */
export function useBound<Owner, Rest extends unknown[], Result>(
  act: (owner: Owner, ...rest: Rest) => Result,
  owner: Owner,
): (...rest: Rest) => Result {
  return useCallback((...rest: Rest) => act(owner, ...rest), [act, owner]);
}
