import { challengeOf, useLesson } from '../../store/lesson/lesson.ts';
import { HeadlineBar } from '../../views/headline/HeadlineBar.tsx';

/** The status headline. A challenge has none, because it would explain the problem. */
export function StatusBar() {
  return useLesson(challengeOf) === undefined && <HeadlineBar />;
}
