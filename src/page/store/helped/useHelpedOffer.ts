import { isLessonOpen, useLesson } from '../lesson/lesson.ts';
import { pastHarmOf } from './pastHarmOf.ts';
import { useRun } from '../session/context.ts';

/** The harm for which a button may lead to the list, or null. The list could reveal an exercise's answer. */
export function useHelpedOffer(): 'loss' | 'outage' | null {
  const harm = useRun(pastHarmOf);
  return useLesson(isLessonOpen) ? null : harm;
}
