import type { DesignChallenge } from '../formats/lessons/Challenge.ts';
import type { Lesson } from '../formats/lessons/Lesson.ts';
import { useAttempt } from '../store/challenge/playChallenge.ts';
import { RunPicture } from '../views/cards/Picture.tsx';
import { Decisions } from '../views/challenge/Decisions.tsx';
import { HeadlineBar } from '../views/headline/HeadlineBar.tsx';
import styles from './ActionArea.module.css';

interface DesignAreaProps {
  readonly lesson: Lesson;
  readonly challenge: DesignChallenge;
}

/** The main area of a design challenge: its decisions, above the picture of the design. */
export function DesignArea({ challenge }: DesignAreaProps) {
  const showsTestRun = useAttempt((attempt) => attempt.showsTestRun);
  return (
    <>
      <Decisions challenge={challenge} />
      {showsTestRun && <HeadlineBar />}
      <div className={styles.picture}>
        <RunPicture />
      </div>
    </>
  );
}
