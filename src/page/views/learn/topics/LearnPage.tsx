import { useEffect, useState, type ReactNode } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { layoutStore, openDialog, useLayout } from '../../../store/layout.ts';
import { readLearnPage } from '../../../store/learn.ts';
import { isLessonOpen, useLesson } from '../../../store/lesson/lesson.ts';
import { useWorkRevision } from '../../../store/work/workStatus.ts';
import { Sheet } from '../../../ui/Sheet.tsx';
import { useIsNarrow } from '../../../ui/useMedia.ts';
import { BackButton } from '../../shared/controls/BackButton.tsx';
import { useLanguage, useLocalized } from '../../shared/labels/useLocalized.ts';
import { readReturnPoint } from '../questions/leaveForAnswer.ts';
import { Questions } from '../questions/Questions.tsx';
import type { BuiltInRun } from './BuiltInRun.ts';
import { ForLecturers, TopicButtons } from './ForLecturers.tsx';
import styles from './LearnPage.module.css';
import { findPage, listPages, OWN_PAGE, type LearnEntry } from './listPages.ts';
import { Continue, PageList, PageSelect, Tabs } from './Navigation.tsx';
import { CourseOffer, MythsOffer } from './Offers.tsx';
import { CourseSections, GuideSection, PracticeSections } from './Sections.tsx';
import type { Workspace } from '../../../store/session/session.ts';
import { useWorkspace } from '../../../store/session/context.ts';

interface LearnPageProps {
  /** Returns the scenarios, with their titles in the current language. */
  readonly listRuns: () => readonly BuiltInRun[];
  /** The dialogs that open over the page. */
  readonly children: ReactNode;
}

const close = (): void => openDialog(null);

/** The tabs of Learn, and the page that its address names. */
export function LearnPage({ listRuns, children }: LearnPageProps) {
  const workspace = useWorkspace();
  const t = useT();
  const isNarrow = useIsNarrow();
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const isInLesson = useLesson(isLessonOpen);
  const wanted = useLayout(({ dialogLink }) => readLearnPage(dialogLink ?? ''));
  const [query, setQuery] = useState(() => readReturnPoint().query);
  const runs = listRuns();
  const pages = listPages(runs, t, useLanguage());
  const page = findPage(pages, wanted);
  useWorkRevision();
  useEffect(() => closeWhenRunOpens(workspace), [workspace]);
  if (page === undefined) return null;
  const { filter } = page;
  const siblings = pages.filter(({ tab }) => tab === page.tab);
  const hasList = filter === undefined && siblings.length > 1;
  return (
    <Sheet
      label={t('topbar.place_learn')}
      className={`${styles.sheet} ${isInLesson ? styles.whole : ''}`}
      isLarge={isPresenting && !isNarrow}
      onClose={close}
    >
      <div className={styles.bar}>
        <Tabs pages={pages} current={page} />
        {filter && (
          <input
            type="search"
            aria-label={t('questions.ask')}
            placeholder={t('questions.ask')}
            value={query}
            onChange={(event) => setQuery(event.target.value)}
          />
        )}
        {hasList && isNarrow && <PageSelect pages={siblings} current={page} />}
        {page.tab === 'lecturers' && isNarrow && <b aria-hidden>{page.title}</b>}
        <BackButton onClick={close} />
      </div>
      {filter ? (
        <Questions
          filter={filter}
          query={query}
          onClearQuery={() => setQuery('')}
          banner={<CourseOffer course={pages.find(({ name }) => name === OWN_PAGE)} />}
        >
          {filter === 'myths' && <MythsOffer />}
        </Questions>
      ) : (
        <div className={styles.columns}>
          {hasList && !isNarrow && <PageList pages={siblings} current={page} />}
          <PageBody key={page.name} page={page} runs={runs} />
        </div>
      )}
      {children}
    </Sheet>
  );
}

interface PageBodyProps {
  readonly page: LearnEntry;
  readonly runs: readonly BuiltInRun[];
}

function PageBody({ page: { name, title, tab, exercises, topic }, runs }: PageBodyProps) {
  const localize = useLocalized();
  const isNarrow = useIsNarrow();
  return (
    <div className={styles.body}>
      <div className={styles.head}>
        <h2 className={isNarrow ? 'visually-hidden' : undefined}>{title}</h2>
        {topic && !isNarrow && <TopicButtons topic={topic} />}
      </div>
      {topic && <p className={styles.note}>{localize(topic.question)}</p>}
      {isNarrow && tab === 'lessons' && (
        <div className={styles.buttons}>
          {topic && <TopicButtons topic={topic} />}
          <Continue />
        </div>
      )}
      {tab === 'lessons' && (
        <CourseSections lessons={exercises} runs={runs.filter(({ home }) => home === name)} />
      )}
      {topic && <GuideSection list="questions" answers={topic.questions} />}
      {name === 'practice' && <PracticeSections exercises={exercises} />}
      {name === 'runbooks' && <GuideSection list="runbooks" />}
      {name === 'errors' && <GuideSection list="errors" />}
      {name === 'errors' && <GuideSection list="troubleshooting" />}
      {name === 'lecturers' && <ForLecturers />}
    </div>
  );
}

/** A run can also be opened from outside the page, for example by dropping a file. */
function closeWhenRunOpens(workspace: Workspace): () => void {
  return workspace.onOpen(() => {
    if (layoutStore.getState().dialog === 'learn') close();
  });
}
