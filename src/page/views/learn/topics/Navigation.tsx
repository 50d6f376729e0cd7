/** The controls that lead from one page of Learn to another, with the learner's progress. */
import { TOPICS } from '../../../../content/lessons/topics.ts';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { MANUAL_FOLDERS } from '../../../../model/protocol/guideFolders.ts';
import { hasAssignment, openOwnAssignment } from '../../../store/homework/ownAssignment.ts';
import { openLearn } from '../../../store/learn.ts';
import { lessonProgress } from '../../../store/lesson/lessonsDone.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import { Button } from '../../../ui/Button.tsx';
import { useLanguage, useLocalized } from '../../shared/labels/useLocalized.ts';
import { useT } from '../../shared/language/useT.ts';
import styles from './LearnPage.module.css';
import { exercisesOfTab, LEARN_TABS, type LearnEntry } from './listPages.ts';
import { findNextExercise, openExercise } from './openExercise.ts';

interface NavigationProps {
  readonly pages: readonly LearnEntry[];
  readonly current: LearnEntry;
}

function countDone(exercises: readonly Lesson[]): number {
  const { done } = lessonProgress();
  return exercises.filter(({ name }) => done.includes(name)).length;
}

export function Progress({ exercises }: { readonly exercises: readonly Lesson[] }) {
  const done = countDone(exercises);
  return (
    <small data-done={done === exercises.length}>
      {useT()('topics.some', { done, of: exercises.length })}
    </small>
  );
}

/** A tab shows its progress once the learner has finished one of its exercises. */
export function Tabs({ pages, current }: NavigationProps) {
  const t = useT();
  return (
    <nav className={styles.tabs} aria-label={t('topbar.place_learn')}>
      {LEARN_TABS.map((tab) => (
        <button
          key={tab}
          type="button"
          className={styles.tab}
          aria-pressed={tab === current.tab}
          onClick={() => openLearn(pages.find((page) => page.tab === tab)?.name)}
        >
          {t(`topics.tab_${tab}`)}{' '}
          {countDone(exercisesOfTab(tab)) > 0 && <Progress exercises={exercisesOfTab(tab)} />}
        </button>
      ))}
    </nav>
  );
}

/** Lists the pages of one tab. */
export function PageList({ pages, current }: NavigationProps) {
  const t = useT();
  return (
    <nav className={styles.navigation} aria-label={t('topics.topics')}>
      {current.tab === 'lessons' && <Continue />}
      {pages.map(({ name, title, exercises, topic }) => (
        <button
          key={name}
          type="button"
          className={styles.link}
          aria-current={name === current.name ? 'page' : undefined}
          data-topic={topic && true}
          onClick={() => openLearn(name)}
        >
          {title} {exercises.length > 1 && <Progress exercises={exercises} />}
        </button>
      ))}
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

/** Replaces the list of pages on a phone. */
export function PageSelect({ pages, current }: NavigationProps) {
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

export function Continue() {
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
