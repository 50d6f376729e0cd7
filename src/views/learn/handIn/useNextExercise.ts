import { useT } from '../../../i18n/useT.ts';
import { lessonAfter } from '../../../lessons/courses.ts';
import { assignmentOf, nextAssigned } from '../../../store/homework/assignment.ts';
import type { Exercise } from '../../../store/homework/ownWork.ts';
import { useLayout } from '../../../store/layout.ts';
import { useLocalized } from '../../shared/labels/useLocalized.ts';

interface NextButton {
  readonly label: string;
  /** The title of the exercise that the button opens. */
  readonly title: string | undefined;
}

/** Describes the button that calls `openNext`. Returns null if no exercise follows. */
export function useNextExercise({ lesson, seed }: Exercise): NextButton | null {
  const t = useT();
  const localize = useLocalized();
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const assignment = assignmentOf(lesson, seed);
  if (assignment !== null) {
    const title = nextAssigned(assignment, lesson)?.lesson.title;
    return {
      label: t(title ? 'handIn.next' : 'handIn.toAssignment'),
      title: title && localize(title),
    };
  }
  const next = lessonAfter(lesson.name, isPresenting);
  if (next === null) return null;
  const label = next.begins
    ? t('lesson.nextCourse', { title: localize(next.begins) })
    : t('lesson.nextLesson');
  return { label, title: localize(next.lesson.title) };
}
