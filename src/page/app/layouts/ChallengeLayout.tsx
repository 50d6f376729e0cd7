import { useEffect, useLayoutEffect } from 'react';
import type { TestedChallenge } from '../../../model/formats/lessons/Challenge.ts';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { showCharts, useLayout } from '../../store/layout.ts';
import { useLesson } from '../../store/lesson/lesson.ts';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { LeaveButton } from '../../views/learn/challenge/LeaveButton.tsx';
import { listenForClicker } from '../../views/learn/challenge/listenForClicker.ts';
import { TaskColumn } from '../../views/learn/challenge/TaskColumn.tsx';
import { useIsPresenting } from '../../views/shared/runData/useIsPresenting.ts';
import { Player } from '../../views/player/Player.tsx';
import { ChallengeControls, ExerciseBar } from '../../views/topbar/ExerciseBar.tsx';
import { ActionArea } from './ActionArea.tsx';
import { Boundary } from '../notices/Boundary.tsx';
import styles from './ChallengeLayout.module.css';
import { DesignArea } from './DesignArea.tsx';
import { DesktopLayout } from './DesktopLayout.tsx';
import { PhoneLayout } from './PhoneLayout.tsx';
import { useWorkspace } from '../../store/session/context.ts';
import { watchChallenge } from '../../store/challenge/watchChallenge.ts';

interface AreaProps {
  readonly lesson: Lesson;
  readonly challenge: TestedChallenge;
}

export function ChallengeTopBar() {
  const workspace = useWorkspace();
  useLayoutEffect(() => watchChallenge(workspace), [workspace]);
  return (
    <ExerciseBar back={<LeaveButton />}>
      <ChallengeControls />
    </ExerciseBar>
  );
}

/** The page during a challenge of any level: the task column, and the level's main area beside it. */
export function ChallengeLayout() {
  const workspace = useWorkspace();
  const lesson = useLesson(({ state, isComing }) => (isComing ? undefined : state?.lesson));
  const showsCharts = useLayout((layout) => layout.showsCharts);
  const isNarrow = useIsNarrow();
  const isPresenting = useIsPresenting();
  useEffect(() => listenForClicker(workspace), [workspace]);
  const challenge = lesson?.challenge;
  if (lesson === undefined || challenge === undefined || challenge.level === 'lab') return null;
  const charts = isNarrow ? <PhoneLayout /> : <DesktopLayout />;
  return (
    <div key={lesson.name} className={styles.frame} data-room={isPresenting || undefined}>
      {!(showsCharts && isNarrow) && (
        <Boundary>
          <TaskColumn lesson={lesson} challenge={challenge} />
        </Boundary>
      )}
      <div className={styles.main}>
        {showsCharts ? charts : <MainArea lesson={lesson} challenge={challenge} />}
      </div>
    </div>
  );
}

/** The level's main area, above the player. */
function MainArea({ lesson, challenge }: AreaProps) {
  // In Fix it, the terminal needs the room of the failover's phases.
  const hasPhases = useIsPresenting() && challenge.level !== 'fix';
  const row = useIsNarrow() ? 'bar' : 'strip';
  return (
    <>
      <div className={styles.area}>
        <Boundary>
          {challenge.level === 'design' ? (
            <DesignArea lesson={lesson} challenge={challenge} />
          ) : (
            <ActionArea challenge={challenge} />
          )}
        </Boundary>
      </div>
      <Boundary>
        <Player look={hasPhases ? 'player' : row} onToggle={showCharts} />
      </Boundary>
    </>
  );
}
