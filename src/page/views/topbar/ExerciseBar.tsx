import { ChartSpline, Presentation } from 'lucide-react';
import type { ReactNode } from 'react';
import { useT } from '../shared/language/useT.ts';
import {
  canOpenStart,
  hideCharts,
  setPresenting,
  showCharts,
  useLayout,
} from '../../store/layout.ts';
import { openLearn } from '../../store/learn.ts';
import { challengeOf, useLesson } from '../../store/lesson/lesson.ts';
import { Button } from '../../ui/Button.tsx';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { useIsPresenting } from '../shared/runData/useIsPresenting.ts';
import { UserLessonTag } from '../shared/labels/UserLessonTag.tsx';
import styles from './ExerciseBar.module.css';
import { MoreMenu } from './MoreMenu.tsx';
import { SearchButton } from './SearchButton.tsx';
import { useSession } from '../../store/session/context.ts';

interface ExerciseBarProps {
  /** The exercise's heading and its own controls. */
  readonly children: ReactNode;
  readonly back: ReactNode;
}

/** The top row of every lesson, lab and challenge. */
export function ExerciseBar({ children, back }: ExerciseBarProps) {
  const session = useSession();
  const t = useT();
  const isNarrow = useIsNarrow();
  const isPresenting = useIsPresenting();
  const hasPageButtons = !isNarrow && !isPresenting;
  return (
    <header
      className={styles.bar}
      aria-label={t('topbar.label')}
      data-room={isPresenting || undefined}
    >
      {hasPageButtons && canOpenStart(session) && (
        <>
          <Button look="quiet" className={styles.learn} onClick={() => openLearn()}>
            {t('topbar.place_learn')}
          </Button>
          <span aria-hidden>›</span>
        </>
      )}
      <div className={styles.own}>{children}</div>
      {hasPageButtons && (
        <>
          {canOpenStart(session) && <SearchButton />}
          <Button look="quiet" aria-keyshortcuts="Z" onClick={() => setPresenting(true)}>
            <Presentation size={16} aria-hidden />
            <span className={styles.word}>{t('topbar.presentShort')}</span>
          </Button>
        </>
      )}
      <MoreMenu isNarrow hasSearch={!hasPageButtons} />
      {back}
    </header>
  );
}

/** The part of the top row that labs and challenges add: the level and *Charts*. */
export function ChallengeControls() {
  const t = useT();
  const level = useLesson(challengeOf)?.level;
  const showsCharts = useLayout((layout) => layout.showsCharts);
  const isNarrow = useIsNarrow();
  return (
    <>
      <h1 className={isNarrow ? 'visually-hidden' : styles.level}>
        {level && t(`challenge.level_${level}`)}
      </h1>
      <UserLessonTag />
      {level !== 'lab' && (
        <Button
          look="quiet"
          className={styles.charts}
          aria-pressed={showsCharts}
          onClick={showsCharts ? hideCharts : showCharts}
        >
          {!isNarrow && <ChartSpline size={16} aria-hidden />}
          {t('challenge.charts')}
        </Button>
      )}
    </>
  );
}
