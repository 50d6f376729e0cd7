import { layoutOf, lessonStore } from '../lesson/lesson.ts';
import type { RunSession } from '../session/session.ts';

/** Lessons, challenges other than labs, and a bridge's simulation have only the redis-cli prompt. */
export function offersShell(session: RunSession): boolean {
  return (
    !session.state.isLive &&
    ['ordinary', 'workbench'].includes(layoutOf(lessonStore.get(session.workspace)))
  );
}
