import { applyOpenedRun } from './actions.ts';
import { noteFailedVisit } from './failedRuns.ts';
import { isLessonOpen, lessonStore } from './lesson/lesson.ts';
import { askHost } from './link/link.ts';
import { hasStopped, runStore } from './run.ts';
import { findVisit } from './visits.ts';

/**
 * Reopens a run with all its branches, paused where the user left it.
 *
 * @returns false if this tab no longer has the run, or if the worker failed to open it
 */
export async function restoreVisit(id: string): Promise<boolean> {
  const visit = findVisit(id);
  if (visit === null) return false;
  // Close a lesson first, so that its pending requests do not reach the restored run.
  if (isLessonOpen(lessonStore.getState())) (await import('./lesson/playLesson.ts')).closeLesson();
  // The code is loaded first, because a visit that is saved before the lesson resumes would lack it.
  const { firstMinute } = visit;
  const guide = firstMinute && (await import('./you/firstMinute.ts'));
  const answer = await askHost('run.restore', visit.run);
  if (!answer.ok) {
    // The worker reports a crash after its answer, and before it answers the next request.
    await askHost('branch.list', null);
    if (hasStopped(runStore.getState())) noteFailedVisit(id);
    return false;
  }
  applyOpenedRun(answer.value, id);
  runStore.setState({
    sharedNote: visit.sharedNote,
    sharedTitle: visit.sharedTitle,
    ...visit.test,
  });
  if (firstMinute) await guide?.resumeFirstMinute(firstMinute);
  return true;
}
