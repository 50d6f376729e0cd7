/**
 * Whether the lesson player is busy. With hundreds of nodes an operation takes seconds, and no
 * other operation is accepted in the meantime.
 */
import { lessonStore } from './lesson.ts';
import type { Workspace } from '../session/session.ts';
import { createWorkspaceStore } from '../session/scoped.ts';
import { useScopedStore } from '../session/context.ts';

export const workingStore = createWorkspaceStore<{ readonly isWorking: boolean }>(() => ({
  isWorking: false,
}));

export function useIsWorking(): boolean {
  return useScopedStore(workingStore, ({ isWorking }) => isWorking);
}

export function whenIdle(workspace: Workspace): Promise<void> {
  return new Promise((resolve) => {
    if (!workingStore.get(workspace).isWorking) return resolve();
    const stop = workingStore.subscribe(workspace, ({ isWorking }) => {
      if (isWorking) return;
      stop();
      resolve();
    });
  });
}

/** Whether the lesson is playing the result of the current step's action. */
export function isPlayingAction(workspace: Workspace): boolean {
  const { state, own } = lessonStore.get(workspace);
  const hasAction = state?.lesson.steps[state.at]?.actions !== undefined;
  return hasAction && own !== 'aside' && workingStore.get(workspace).isWorking;
}
