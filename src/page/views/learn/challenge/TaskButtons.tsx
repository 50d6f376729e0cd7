import type { TestedChallenge } from '../../../../model/formats/lessons/Challenge.ts';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { runCount } from '../../../../model/formats/questions/Question.ts';
import { useT } from '../../shared/language/useT.ts';
import { designQuestion } from '../../../../content/lessons/challenges/challengeRuns.ts';
import { isSolved, showNextHint, useAttempt } from '../../../store/challenge/playChallenge.ts';
import { returnFromTest, skipTest, testSolution } from '../../../store/challenge/playTest.ts';
import { useShownTest } from '../../../store/challenge/shownTest.ts';
import { LESSON_SEED, useLesson } from '../../../store/lesson/lesson.ts';
import { Button } from '../../../ui/Button.tsx';
import { useNextExercise } from '../handIn/useNextExercise.ts';
import styles from './Challenge.module.css';
import { useShownCheck } from './useShownCheck.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import { openNext } from '../../../store/lesson/turnStep.ts';

interface TaskButtonsProps {
  readonly lesson: Lesson;
  readonly challenge: TestedChallenge;
}

/**
 * The buttons at the foot of the task. The main button stays one element while its action changes,
 * so it keeps the focus from the test to the next step.
 */
export function TaskButtons({ lesson, challenge }: TaskButtonsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const phase = useShownTest((test) => test.phase);
  const { hintsShown, checking } = useAttempt((attempt) => attempt);
  const hasSolved = isSolved(useShownCheck());
  const [label, act] = useMainAction(lesson, challenge);
  const left = challenge.hints.length - hintsShown;
  return (
    <div className={styles.buttons}>
      {left > 0 && phase === 'none' && !hasSolved && (
        <Button onClick={() => showNextHint(workspace)}>{t('challenge.hint', { left })}</Button>
      )}
      <Button look="strong" aria-busy={checking !== null} onClick={() => void act()}>
        {label}
      </Button>
    </div>
  );
}

function useMainAction(
  lesson: Lesson,
  challenge: TestedChallenge,
): readonly [string, () => unknown] {
  const workspace = useWorkspace();
  const t = useT();
  const seed = useLesson(({ state }) => state?.seed ?? LESSON_SEED);
  const phase = useShownTest((test) => test.phase);
  const { checking, design } = useAttempt((attempt) => attempt);
  const hasSolved = isSolved(useShownCheck());
  const next = useNextExercise({ lesson, seed });
  if (phase === 'playing') return [t('challenge.skip'), () => skipTest(workspace)];
  if (hasSolved && next !== null) {
    const { title } = next;
    const label = title === undefined ? next.label : t('lesson.nextCourse', { title });
    return [label, () => openNext(workspace, { lesson, seed })];
  }
  if (phase === 'ended')
    return [t(hasSolved ? 'challenge.return' : 'challenge.goOn'), () => returnFromTest(workspace)];
  if (checking === null || challenge.level !== 'design')
    return [t(`challenge.test_${challenge.level}`), () => testSolution(workspace)];
  const of = runCount(designQuestion(lesson, challenge, design));
  return [t('challenge.testing', { done: checking, of }), () => testSolution(workspace)];
}
