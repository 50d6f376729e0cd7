import { EMBEDDING } from '../../../store/embedding.ts';
import { challengeOf, hasLessonLayout, useLesson } from '../../../store/lesson/lesson.ts';
import { useIsPresenting } from './useIsPresenting.ts';

/** Whether the page has the bar with the four places. An exercise has a bar of its own. */
export function useHasTopBar(): boolean {
  const isInExercise = useLesson(
    (open) => hasLessonLayout(open) || challengeOf(open) !== undefined,
  );
  return !useIsPresenting() && !isInExercise && EMBEDDING === null;
}
