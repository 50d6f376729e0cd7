import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { EXERCISES, exercisesNamed } from '../../../../content/lessons/courses.ts';
import { setPresenting } from '../../../store/layout.ts';
import { LESSON_SEED, lessonStore } from '../../../store/lesson/lesson.ts';
import { lessonProgress, type LessonProgress } from '../../../store/lesson/lessonsDone.ts';
import { openAddress } from '../../../store/lesson/openAddress.ts';
import { playLesson } from '../../../store/lesson/playLesson.ts';
import { leaveFor } from '../../dialogs/savedRuns/leaveFor.ts';
import type { Workspace } from '../../../store/session/session.ts';

/** Returns the exercise in progress, or else the first unfinished one on the path. */
export function findNextExercise({ done, begun }: LessonProgress): Lesson | undefined {
  return (
    EXERCISES.find(({ name }) => name === begun?.name) ??
    EXERCISES.find(({ name }) => !done.includes(name))
  );
}

/** Opens an exercise at the step where it was left, or else at its start. */
export function openExercise(workspace: Workspace, { name }: Lesson): Promise<void> {
  const { begun } = lessonProgress();
  const step = begun?.name === name ? begun.step : 0;
  return leaveFor(workspace, () =>
    openAddress(workspace, { name, step, seed: LESSON_SEED, language: null }),
  );
}

/** Presents exercises one after another, and then returns to Learn. */
export async function presentSequence(
  workspace: Workspace,
  names: readonly string[],
): Promise<void> {
  const sequence = exercisesNamed(names);
  const [first] = sequence;
  if (first === undefined) return;
  await leaveFor(workspace, () => {
    lessonStore.set(workspace, { sequence });
    setPresenting(true);
    return playLesson(workspace, first);
  });
}
