import { useEffect, type ReactNode } from 'react';
import type { Course } from '../../../../model/formats/lessons/Lesson.ts';
import { useT } from '../../shared/language/useT.ts';
import { COURSES } from '../../../../content/lessons/courses.ts';
import { TOPICS, type Topic } from '../../../../content/lessons/topics.ts';
import { MANUAL_FOLDERS } from '../../../../model/protocol/guideFolders.ts';
import { hasAssignment, openOwnAssignment } from '../../../store/homework/ownAssignment.ts';
import { layoutStore, openDialog, useLayout } from '../../../store/layout.ts';
import { openLearn, readLearnPage } from '../../../store/learn.ts';
import { isLessonOpen, useLesson } from '../../../store/lesson/lesson.ts';
import { lessonProgress } from '../../../store/lesson/lessonsDone.ts';
import { useWorkRevision } from '../../../store/work/workStatus.ts';
import { Button } from '../../../ui/Button.tsx';
import { Sheet } from '../../../ui/Sheet.tsx';
import { useIsNarrow } from '../../../ui/useMedia.ts';
import { BackButton } from '../../shared/controls/BackButton.tsx';
import { useLanguage, useLocalized } from '../../shared/labels/useLocalized.ts';
import type { BuiltInRun } from './BuiltInRun.ts';
import { ForLecturers, TopicButtons } from './ForLecturers.tsx';
import styles from './LearnPage.module.css';
import { findNextExercise, openExercise } from './openExercise.ts';
import { CourseSections, GuideSection } from './Sections.tsx';
import type { Workspace } from '../../../store/session/session.ts';
import { useWorkspace } from '../../../store/session/context.ts';

interface LearnPageProps {
  /** Returns the scenarios, with their titles in the current language. */
  readonly listRuns: () => readonly BuiltInRun[];
  /** The dialogs that open over the page. */
  readonly children: ReactNode;
}

interface Page {
  readonly name: string;
  readonly title: string;
  readonly course?: Course | undefined;
  readonly topic?: Topic | undefined;
}

const OTHER_PAGES = ['runbooks', 'errors', 'lecturers'] as const;

const close = (): void => openDialog(null);

/** The list of topics, and the items of the selected one. */
export function LearnPage({ listRuns, children }: LearnPageProps) {
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  const isNarrow = useIsNarrow();
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const isInLesson = useLesson(isLessonOpen);
  const wanted = useLayout(({ dialogLink }) => readLearnPage(dialogLink ?? ''));
  const runs = listRuns();
  const pages = usePages(runs);
  const page = pages.find(({ name }) => name === wanted) ?? pages[0];
  useWorkRevision();
  useEffect(() => closeWhenRunOpens(workspace), [workspace]);
  if (page === undefined) return null;
  const { name, title, course, topic } = page;
  return (
    <Sheet
      label={t('topbar.place_learn')}
      className={`${styles.sheet} ${isInLesson ? styles.whole : ''}`}
      isLarge={isPresenting && !isNarrow}
      onClose={close}
    >
      {!isNarrow && <Navigation pages={pages} current={page} />}
      <div className={styles.page}>
        <div className={styles.head}>
          <h2 className={isNarrow ? 'visually-hidden' : undefined}>{title}</h2>
          {isNarrow && <PageSelect pages={pages} current={page} />}
          {topic && !isNarrow && <TopicButtons topic={topic} />}
          <BackButton onClick={close} />
        </div>
        <div key={name} className={styles.body}>
          {topic && <p className={styles.note}>{localize(topic.question)}</p>}
          {isNarrow && (
            <div className={styles.buttons}>
              {topic && <TopicButtons topic={topic} />}
              <Continue />
            </div>
          )}
          <CourseSections
            lessons={course?.lessons ?? []}
            runs={runs.filter(({ home }) => home === name)}
          />
          {topic && <GuideSection list="questions" anchors={topic.questions} />}
          {name === 'runbooks' && <GuideSection list="runbooks" />}
          {name === 'errors' && <GuideSection list="errors" />}
          {name === 'errors' && <GuideSection list="troubleshooting" />}
          {name === 'lecturers' && <ForLecturers />}
        </div>
      </div>
      {children}
    </Sheet>
  );
}

function usePages(runs: readonly BuiltInRun[]): readonly Page[] {
  const t = useT();
  const localize = useLocalized();
  const hasOnlyOwnRuns = runs[0]?.home === 'own' && COURSES[0]?.name !== 'own';
  return [
    ...(hasOnlyOwnRuns ? [{ name: 'own', title: t('topics.own') }] : []),
    ...COURSES.map((course) => ({
      name: course.name,
      title: localize(course.title),
      course,
      topic: TOPICS.find(({ name }) => name === course.name),
    })),
    ...OTHER_PAGES.map((name) => ({ name, title: t(`topics.${name}`) })),
  ];
}

/** A run can also be opened from outside the page, for example by dropping a file. */
function closeWhenRunOpens(workspace: Workspace): () => void {
  return workspace.onOpen(() => {
    if (layoutStore.getState().dialog === 'learn') close();
  });
}

interface NavigationProps {
  readonly pages: readonly Page[];
  readonly current: Page;
}

function Navigation({ pages, current }: NavigationProps) {
  const t = useT();
  const { done } = lessonProgress();
  return (
    <nav className={styles.navigation} aria-label={t('topics.topics')}>
      <Continue />
      {pages.map(({ name, title, course, topic }) => {
        const { lessons = [] } = course ?? {};
        const count = lessons.filter((lesson) => done.includes(lesson.name)).length;
        return (
          <button
            key={name}
            type="button"
            className={styles.link}
            aria-current={name === current.name ? 'page' : undefined}
            data-topic={topic && true}
            onClick={() => openLearn(name)}
          >
            {title}{' '}
            {lessons.length > 1 && (
              <small data-done={count === lessons.length}>
                {t('topics.some', { done: count, of: lessons.length })}
              </small>
            )}
          </button>
        );
      })}
      <a
        className={styles.link}
        href={`${MANUAL_FOLDERS[useLanguage()]}/index.html`}
        target="_blank"
      >
        {t('topbar.manual')}
      </a>
    </nav>
  );
}

/** Replaces the list of topics on a phone. */
function PageSelect({ pages, current }: NavigationProps) {
  return (
    <select
      aria-label={useT()('topics.topics')}
      value={current.name}
      onChange={(event) => openLearn(event.target.value)}
    >
      {pages.map(({ name, title, topic }) => (
        <option key={name} value={name}>
          {topic ? `${TOPICS.indexOf(topic) + 1}. ${title}` : title}
        </option>
      ))}
    </select>
  );
}

function Continue() {
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  const progress = lessonProgress();
  const next = findNextExercise(progress);
  const isNew = progress.done.length === 0 && progress.begun === null;
  return (
    <div className={styles.next}>
      {next !== undefined && (
        <Button look="strong" onClick={() => void openExercise(workspace, next)}>
          {t(isNew ? 'topics.begin' : 'topics.goOn', { title: localize(next.title) })}
        </Button>
      )}
      {hasAssignment() && <Button onClick={openOwnAssignment}>{t('homework.mine')}</Button>}
    </div>
  );
}
