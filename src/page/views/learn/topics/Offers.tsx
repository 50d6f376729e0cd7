/** The rows among the questions that lead to a course or a lesson. */
import { estimateMinutes } from '../../../../content/lessons/estimateMinutes.ts';
import { exercisesNamed } from '../../../../content/lessons/courses.ts';
import { hasAssignment, openOwnAssignment } from '../../../store/homework/ownAssignment.ts';
import { openLearn } from '../../../store/learn.ts';
import { bestMark } from '../../../store/lesson/lessonsDone.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import { Button } from '../../../ui/Button.tsx';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { useT } from '../../shared/language/useT.ts';
import { MarkLabel } from '../marks/MarkLabel.tsx';
import styles from './LearnPage.module.css';
import type { LearnEntry } from './listPages.ts';
import { Progress } from './Navigation.tsx';
import { openExercise } from './openExercise.ts';

/** Students find a lecturer's course and their homework on the page that Learn opens first. */
export function CourseOffer({ course }: { readonly course: LearnEntry | undefined }) {
  const t = useT();
  if (course === undefined && !hasAssignment()) return null;
  return (
    <div className={styles.offer}>
      <p>
        <b>{course?.title ?? t('topics.homework')}</b>{' '}
        {course && course.exercises.length > 0 && <Progress exercises={course.exercises} />}
      </p>
      {course && (
        <Button look="strong" onClick={() => openLearn(course.name)}>
          {t('topics.openCourse')}
        </Button>
      )}
      {hasAssignment() && <Button onClick={openOwnAssignment}>{t('homework.mine')}</Button>}
    </div>
  );
}

export function MythsOffer() {
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  const [lesson] = exercisesNamed(['myths']);
  if (lesson === undefined) return null;
  const mark = bestMark(lesson.name);
  return (
    <div className={styles.offer}>
      <p>
        <b>{localize(lesson.title)}</b>{' '}
        <small>
          {mark ? (
            <MarkLabel mark={mark} />
          ) : (
            t('topics.minutes', { minutes: estimateMinutes(lesson) })
          )}
        </small>
      </p>
      <Button onClick={() => void openExercise(workspace, lesson)}>{t('topics.takeLesson')}</Button>
    </div>
  );
}
