import { isLessonOpen, lessonStore } from '../lesson/lesson.ts';
import type { RunSession } from '../session/session.ts';

/** A live simulation cannot be rewound, and lessons and challenges control their own runs. */
export function offersUndo(session: RunSession): boolean {
  const { isLive, phase } = session.state;
  return phase === 'running' && !isLive && !isLessonOpen(lessonStore.get(session.workspace));
}
