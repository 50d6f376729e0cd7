/**
 * Steps through a run. The step unit is remembered and used for subsequent forward and backward
 * steps.
 */
import { requestOrNotify } from '../actions.ts';
import { cursorStore } from './cursor.ts';
import { recallOneOf, remember } from '../remembered.ts';
import type { RunSession, Workspace } from '../session/session.ts';
import { createWorkspaceStore } from '../session/scoped.ts';
import { useScopedStore } from '../session/context.ts';

export const STEP_UNITS = ['message', 'tick', 'event'] as const;
export type StepUnit = (typeof STEP_UNITS)[number];

/**
 * The keyboard shortcut that steps by each unit. Using a shortcut also makes that unit the current
 * one.
 */
export const STEP_KEYS = { message: 'M', tick: 'T', event: 'E' } as const;

const unitStore = createWorkspaceStore<{ readonly unit: StepUnit; readonly isStepping: boolean }>(
  () => ({
    isStepping: false,
    unit: recallOneOf('stepUnit', STEP_UNITS, 'message'),
  }),
  endSteppingOnPlay,
);

export function useStepUnit(): StepUnit {
  return useScopedStore(unitStore, ({ unit }) => unit);
}

/**
 * Whether the user is stepping through the run. It stays true from a step until playback resumes.
 */
export function useIsStepping(): boolean {
  return useScopedStore(unitStore, ({ isStepping }) => isStepping);
}

function endSteppingOnPlay(workspace: Workspace): void {
  workspace.subscribe(({ transport }, previous) => {
    if (transport.playing && !previous.transport.playing)
      unitStore.set(workspace, { isStepping: false });
  });
}

export function stepBy(session: RunSession, unit: StepUnit): void {
  remember('stepUnit', unit);
  unitStore.set(session.workspace, { unit });
  step(session, false);
}

/**
 * @param isBack whether to step backwards, to just before the previous step, so that the next
 *   forward step repeats it
 */
export function step(session: RunSession, isBack: boolean): void {
  cursorStore.set(session, { atUs: null });
  unitStore.set(session.workspace, { isStepping: true });
  void requestOrNotify(session, 'transport.step', {
    by: unitStore.get(session.workspace).unit,
    back: isBack,
  });
}
