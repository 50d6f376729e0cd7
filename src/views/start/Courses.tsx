import { Check, Play } from 'lucide-react';
import { useT } from '../../i18n/useT.ts';
import { COURSES, EXERCISES } from '../../lessons/courses.ts';
import type { Course, Lesson } from '../../formats/lessons/Lesson.ts';
import { LESSON_SEED } from '../../store/lesson/lesson.ts';
import { lessonProgress, type LessonProgress } from '../../store/lesson/lessonsDone.ts';
import { openAddress } from '../../store/lesson/playLesson.ts';
import { Button } from '../../ui/Button.tsx';
import { useLocalized } from '../labels/useLocalized.ts';
import { leaveFor } from './leaveFor.ts';
import styles from './StartSheet.module.css';

/** Opens a lesson at the step where it was left, or else at its start. */
function begin({ name }: Lesson, { begun }: LessonProgress): void {
  const step = begun?.name === name ? begun.step : 0;
  void leaveFor(() => openAddress({ name, step, seed: LESSON_SEED, language: null }));
}

/** Returns the lesson in progress, or else the first unfinished one. */
function nextOf(lessons: readonly Lesson[], { done, begun }: LessonProgress): Lesson | undefined {
  return (
    lessons.find(({ name }) => name === begun?.name) ??
    lessons.find(({ name }) => !done.includes(name))
  );
}

/** Lists each course with its progress and its lessons. */
export function Courses() {
  const t = useT();
  const localize = useLocalized();
  const progress = lessonProgress();
  const next = nextOf(EXERCISES, progress);
  const done = EXERCISES.filter(({ name }) => progress.done.includes(name)).length;
  const isNew = done === 0 && progress.begun === null;
  return (
    <section aria-label={t('start.learn')}>
      <header className={styles.heading}>
        <h3>{t('start.learn')}</h3>
        <span className={styles.small}>{t('start.done', { done, of: EXERCISES.length })}</span>
        {next !== undefined && (
          <Button
            look="strong"
            className={styles.next}
            data-walk
            onClick={() => begin(next, progress)}
          >
            <Play size={14} aria-hidden />
            {t(isNew ? 'start.begin' : 'start.goOn', { title: localize(next.title) })}
          </Button>
        )}
        <a className={styles.plans} href="teaching.html" hrefLang="en" target="_blank">
          {t('start.plans')}
        </a>
      </header>
      <ul className={styles.courses}>
        {COURSES.map((course) => (
          <CourseCard key={course.name} course={course} progress={progress} />
        ))}
      </ul>
    </section>
  );
}

interface CourseCardProps {
  readonly course: Course;
  readonly progress: LessonProgress;
}

function CourseCard({ course: { title, lessons }, progress }: CourseCardProps) {
  const t = useT();
  const localize = useLocalized();
  const isDone = ({ name }: Lesson): boolean => progress.done.includes(name);
  return (
    <li className={styles.course}>
      <div className={styles.courseName}>
        <b>{localize(title)}</b>
        <span className={styles.small}>
          {t('start.some', { done: lessons.filter(isDone).length, of: lessons.length })}
        </span>
      </div>
      <div className={styles.segments} aria-hidden>
        {lessons.map((lesson) => (
          <i
            key={lesson.name}
            data-done={isDone(lesson) || undefined}
            data-begun={lesson.name === progress.begun?.name || undefined}
          />
        ))}
      </div>
      {lessons.map((lesson) => (
        <button
          key={lesson.name}
          type="button"
          className={styles.lesson}
          data-walk
          onClick={() => begin(lesson, progress)}
        >
          {localize(lesson.title)} {isDone(lesson) && <Done />}
        </button>
      ))}
    </li>
  );
}

function Done() {
  const t = useT();
  return (
    <>
      <Check size={12} aria-hidden />
      <span className="visually-hidden">{t('start.isDone')}</span>
    </>
  );
}

interface FoundLesson {
  readonly lesson: Lesson;
  readonly course: Course;
}

/**
 * Lists the lessons that match the search. Only their titles are shown, because quoting the
 * matching sentence might reveal the answer to one of the lesson's questions.
 */
export function FoundLessons({ found }: { readonly found: readonly FoundLesson[] }) {
  const t = useT();
  const localize = useLocalized();
  const progress = lessonProgress();
  if (found.length === 0) return null;
  return (
    <section aria-label={t('start.learn')}>
      <header className={styles.heading}>
        <h3>{t('start.learn')}</h3>
      </header>
      <ul className={styles.cards}>
        {found.map(({ lesson, course }) => (
          <li key={lesson.name}>
            <button
              type="button"
              className={styles.card}
              data-walk
              onClick={() => begin(lesson, progress)}
            >
              <b>{localize(lesson.title)}</b>
              <span className={styles.caption}>
                {localize(course.title)} {progress.done.includes(lesson.name) && <Done />}
              </span>
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
