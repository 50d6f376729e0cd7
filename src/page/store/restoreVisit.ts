import { applyOpenedRun } from './actions.ts';
import { noteFailedVisit } from './failedRuns.ts';
import { isLessonOpen, lessonStore } from './lesson/lesson.ts';
import { hasStopped } from './run.ts';
import { findVisit } from './visits.ts';
import type { Workspace } from './session/session.ts';

/**
 * Reopens a run with all its branches, paused where the user left it.
 *
 * @returns false if this tab no longer has the run, or if the worker failed to open it
 */
export async function restoreVisit(workspace: Workspace, id: string): Promise<boolean> {
  const visit = findVisit(workspace, id);
  if (visit === null) return false;
  // Close a lesson first, so that its pending requests do not reach the restored run.
  if (isLessonOpen(lessonStore.get(workspace)))
    (await import('./lesson/playLesson.ts')).closeLesson(workspace);
  // The code is loaded first, because a visit that is saved before the lesson resumes would lack it.
  const { firstMinute } = visit;
  const guide = firstMinute && (await import('./you/firstMinute.ts'));
  const answer = await workspace.ask('run.restore', visit.run);
  if (!answer.ok) {
    // The worker reports a crash after its answer, and before it answers the next request.
    await workspace.ask('branch.list', null);
    if (hasStopped(workspace.session.state)) noteFailedVisit(workspace, id);
    return false;
  }
  applyOpenedRun(workspace, answer.value, id);
  workspace.session.setState({
    sharedNote: visit.sharedNote,
    sharedTitle: visit.sharedTitle,
    ...visit.test,
  });
  if (firstMinute) await guide?.resumeFirstMinute(workspace.session, firstMinute);
  return true;
}
