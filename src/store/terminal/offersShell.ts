import { isLessonOpen, lessonStore } from '../lesson/lesson.ts';
import { runStore } from '../run.ts';

/** Lessons, challenges and a bridge's simulation have only the redis-cli prompt. */
export function offersShell(): boolean {
  return !runStore.getState().isLive && !isLessonOpen(lessonStore.getState());
}
