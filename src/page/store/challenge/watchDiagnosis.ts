/**
 * Records that the learner has seen the diagnosis of an unsolved *Fix it* challenge. The page shows
 * the diagnosis whenever the challenge's run is open without the challenge: after the learner has
 * left it, or has opened the run from a link, a file or the class table.
 */
import { CHALLENGES } from '../../../content/lessons/courses.ts';
import { isLessonOpen, lessonStore } from '../lesson/lesson.ts';
import { recordDiagnosisSeen, wouldRevealDiagnosis } from './challengeRecords.ts';
import type { RunSession } from '../session/session.ts';
import { perWorkspace } from '../session/scoped.ts';

export const watchDiagnosis = perWorkspace((workspace): void => {
  /** The last run that was found open without a lesson. */
  let inspected: RunSession | null = null;
  const inspectRun = (): void => {
    const { session } = workspace;
    const open = lessonStore.get(workspace);
    if (isLessonOpen(open)) inspected = null;
    if (isLessonOpen(open) || workspace.isReplacingRun || session === inspected) return;
    inspected = session;
    const lesson = [open.left?.state.lesson, ...CHALLENGES].find(
      (one) => one !== undefined && session.state.setup?.scenario === `lesson-${one.name}`,
    );
    if (lesson !== undefined && wouldRevealDiagnosis(lesson)) recordDiagnosisSeen(lesson);
  };
  inspectRun();
  workspace.subscribe(inspectRun);
  // The code that closes a lesson may request another run in its next statement.
  lessonStore.subscribe(workspace, () => queueMicrotask(inspectRun));
});
