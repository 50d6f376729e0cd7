import { isInSlowMotion } from '../../store/run.ts';
import type { Workspace } from '../../store/session/session.ts';

/** A user who has not clicked or typed for this long is probably reading or watching. */
const QUIET_MS = 4_000;

/**
 * Finds a time for background work that takes seconds on a slow CPU.
 *
 * @returns a function that waits while the user clicks or types, and during slow motion
 */
export function watchForQuiet(workspace: Workspace, page: EventTarget): () => Promise<void> {
  let isActive = true;
  for (const type of ['pointerdown', 'keydown'])
    page.addEventListener(type, () => (isActive = true), { capture: true });
  const isBusy = (): boolean => isActive || isInSlowMotion(workspace.session.state);
  return async () => {
    while (isBusy()) {
      isActive = false;
      await new Promise((resolve) => setTimeout(resolve, QUIET_MS));
    }
  };
}
