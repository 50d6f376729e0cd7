import { openRunFile } from '../../../files/sharedRuns.ts';
import { layoutStore, openDialog } from '../../../store/layout.ts';
import { lessonStore } from '../../../store/lesson/lesson.ts';
import type { SavedRun } from '../../../store/saved/SavedRun.ts';
import { fileOfSavedRun } from '../../../store/saved/savedRuns.ts';
import { saveOpenRun } from './saveOpenRun.ts';
import type { Workspace } from '../../../store/session/session.ts';

/**
 * Maximum time to wait for the open run to be saved before opening another run, in case the
 * browser's storage does not respond.
 */
const SAVE_TIMEOUT_MS = 1_000;

/** Saves the open run, calls `open`, and closes the dialog. */
export async function leaveFor(workspace: Workspace, open: () => Promise<unknown>): Promise<void> {
  const { dialog } = layoutStore.getState();
  await Promise.race([
    saveOpenRun(workspace),
    new Promise((resolve) => setTimeout(resolve, SAVE_TIMEOUT_MS)),
  ]);
  // The dialog stays until its run replaces the open one. Otherwise the browser's history would
  // get an entry for the old run between the two.
  const opening = open();
  if (!lessonStore.get(workspace).isComing) await opening;
  if (layoutStore.getState().dialog !== dialog) return;
  openDialog(null);
  document.getElementById('main')?.focus();
}

export async function openSavedRun(workspace: Workspace, run: SavedRun): Promise<void> {
  // Read the chosen run's file before switching to it, because switching saves the open run, which
  // may evict the chosen run from storage.
  const text = await fileOfSavedRun(run);
  if (text !== null)
    await leaveFor(workspace, () => openRunFile(workspace, new File([text], fileNameOf(run))));
}

export function fileNameOf({ name, scenario }: SavedRun): string {
  return `slotscope-${name || scenario}.json`;
}
