/** The subject that the user, the open panel or a lesson step has chosen for the open run. */
import type { Subject } from '../../analysis/runs/headline/showsLoad.ts';
import { hidesCause } from './challenge/rules.ts';
import { isTrafficOpen, layoutStore, useLayout } from './layout.ts';
import { isLessonOpen, lessonStore, shownParts, useLesson } from './lesson/lesson.ts';
import { presentWorkload } from './presentWorkload.ts';
import type { RunSession } from './session/session.ts';
import { useRun, useSession } from './session/context.ts';

export function wantedSubject(session: RunSession): Subject {
  const lesson = lessonStore.get(session.workspace);
  const shown = shownParts(lesson);
  if (shown !== null) return shown.includes('load') ? 'load' : 'writes';
  // A change of subject would reveal the cause that the learner has to find.
  if (hidesCause(lesson))
    return session.state.setup?.serverSize === 'small' ? 'automatic' : 'writes';
  if (isLessonOpen(lesson)) return 'automatic';
  const layout = layoutStore.getState();
  return layout.subject === 'automatic' &&
    isTrafficOpen(layout) &&
    !presentWorkload(session)?.application
    ? 'load'
    : layout.subject;
}

export function useWantedSubject(): Subject {
  const session = useSession();
  useLesson(() => wantedSubject(session));
  return useLayout(() => wantedSubject(session));
}

/**
 * Returns the node whose failure the picture follows while several nodes are suspected, or else -1.
 * `chooseSuspect.ts` passes the choice of a chip or of a lesson's step to the simulation.
 */
export function useFailureSubject(): number {
  return useRun(({ summary }) => summary?.marks?.suspicions?.subject ?? -1);
}

export function chooseSubject(subject: Subject): void {
  layoutStore.setState({ subject });
}
