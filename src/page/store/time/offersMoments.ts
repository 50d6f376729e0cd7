import { hidesCause } from '../challenge/rules.ts';
import { challengeOf, isLessonOpen, lessonStore, type OpenLesson } from '../lesson/lesson.ts';
import type { RunSession } from '../session/session.ts';

/** A lesson has steps of its own, and the moments of some challenges would name the hidden fault. */
export function offersMoments(
  session: RunSession,
  open: OpenLesson = lessonStore.get(session.workspace),
): boolean {
  const isFree = !isLessonOpen(open) || (challengeOf(open) !== undefined && !hidesCause(open));
  return isFree && !session.state.isLive;
}
