/** Defines state of which each run, or each workspace, has its own copy. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { RunSession, Workspace } from './session.ts';
import type { OwnedPart, StateOwner } from './StateOwner.ts';

type Listener<State> = (state: State, previous: State) => void;

/** Returns a function that gives an owner's value. The parameters are those of a `OwnedPart`. */
type Define<Owner> = <Value>(
  create: OwnedPart<Owner, Value>['create'],
  start?: (owner: Owner) => void,
) => (owner: Owner) => Value;

function perOwner<Owner extends StateOwner, Value>(
  create: OwnedPart<Owner, Value>['create'],
  start?: (owner: Owner) => void,
): (owner: Owner) => Value {
  const part = { create, start };
  return (owner) => owner.valueOfPart(part);
}

export const perRun: Define<RunSession> = perOwner;
export const perWorkspace: Define<Workspace> = perOwner;

/** A zustand store for each owner. */
export interface ScopedStore<Owner, State> {
  readonly of: (owner: Owner) => StoreApi<State>;
  /** The store that the views of a run read. */
  readonly seenFrom: (session: RunSession) => StoreApi<State>;
  readonly get: (owner: Owner) => State;
  readonly set: (owner: Owner, change: Partial<State> | ((state: State) => Partial<State>)) => void;
  readonly subscribe: (owner: Owner, listener: Listener<State>) => () => void;
}

function createScopedStore<Owner extends StateOwner, State>(
  ownerOf: (session: RunSession) => Owner,
  initial: OwnedPart<Owner, State>['create'],
  start?: (owner: Owner) => void,
): ScopedStore<Owner, State> {
  const of = perOwner<Owner, StoreApi<State>>(
    (owner, previous) => createStore(() => initial(owner, previous?.getState())),
    start,
  );
  return {
    of,
    seenFrom: (session) => of(ownerOf(session)),
    get: (owner) => of(owner).getState(),
    set: (owner, change) => of(owner).setState(change),
    subscribe: (owner, listener) => of(owner).subscribe(listener),
  };
}

export function createRunStore<State>(
  initial: OwnedPart<RunSession, State>['create'],
  start?: (session: RunSession) => void,
): ScopedStore<RunSession, State> {
  return createScopedStore((session) => session, initial, start);
}

export function createWorkspaceStore<State>(
  initial: () => State,
  start?: (workspace: Workspace) => void,
): ScopedStore<Workspace, State> {
  return createScopedStore((session) => session.workspace, initial, start);
}
