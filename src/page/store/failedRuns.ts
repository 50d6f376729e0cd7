/**
 * Prepares the return to a run whose worker has failed. The run reopens where the page last showed
 * it. An engine bug recurs at the same point, so each repeated failure leaves out one more action.
 */
import { SECOND_US } from '../../model/base/timeUnits.ts';
import { isLessonOpen, lessonStore } from './lesson/lesson.ts';
import { hasStopped, type RunState } from './run.ts';
import { findVisit, putVisit, saveOpenVisit } from './visits.ts';
import type { Workspace } from './session/session.ts';
import { createWorkspaceStore } from './session/scoped.ts';

/** A failure repeats the previous one unless the run has advanced further than this since then. */
const REPEAT_US = 10 * SECOND_US;

/** The time of each run's latest failure, and the number of inputs with which it was to reopen. */
const failures = new Map<string, { readonly atUs: number; readonly inputs: number }>();

/** Whether the latest failure was a repeated one, which the crash screen explains. */
export const repeatedFailureStore = createWorkspaceStore<boolean>(() => false);

/**
 * Records a failure of the run or attempt `id`, which had reached `inputs` inputs.
 *
 * @returns the number of inputs to keep if the failure is a repeated one, and otherwise null
 */
export function countKeptInputs(
  workspace: Workspace,
  id: string,
  atUs: number,
  inputs: number,
): number | null {
  const earlier = failures.get(id);
  const isRepeated = earlier !== undefined && atUs <= earlier.atUs + REPEAT_US;
  const kept = isRepeated ? Math.max(0, Math.min(earlier.inputs, inputs) - 1) : inputs;
  failures.set(id, { atUs, inputs: kept });
  repeatedFailureStore.set(workspace, isRepeated);
  return isRepeated ? kept : null;
}

/** After a repeated failure, moves a saved run to a new branch that ends earlier. */
export function noteFailedVisit(workspace: Workspace, id: string): void {
  const visit = findVisit(workspace, id);
  if (visit === null) return;
  const { branches, branch, atUs, setup } = visit.run;
  const { inputs = [], headUs = atUs } = branches[branch] ?? {};
  const reached = inputs.filter((one) => one.atUs <= headUs);
  const kept = countKeptInputs(workspace, id, atUs, reached.length);
  if (kept === null) return;
  const endUs = reached[kept]?.atUs ?? 0;
  const origin = { id: branches.length, parent: branch, forkedAtUs: endUs };
  const added = { ...origin, headUs: endUs, inputs: reached.slice(0, kept) };
  const run = { setup, branches: [...branches, added], branch: added.id, atUs: endUs };
  putVisit(id, { ...visit, run });
}

/** Saves the open run when its worker fails. A lesson or a challenge has its own record. */
export function watchFailures(workspace: Workspace): void {
  // While another run is being opened, the store mixes both runs.
  let intact: RunState | null = null;
  workspace.subscribe((run, previous) => {
    if (run.phase === 'running' && !workspace.isReplacingRun) intact = run;
    if (run.phase === 'loading' && previous.phase !== 'loading')
      repeatedFailureStore.set(workspace, false);
    if (!hasStopped(run) || previous.phase !== 'running' || intact === null) return;
    if (isLessonOpen(lessonStore.get(workspace))) return;
    saveOpenVisit(workspace, intact);
    const failed = run.crash?.setup ?? (workspace.isReplacingRun ? null : intact.setup);
    if (JSON.stringify(failed) === JSON.stringify(intact.setup))
      noteFailedVisit(workspace, intact.visitId);
  });
}
