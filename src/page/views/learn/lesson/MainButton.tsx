import { useT } from '../../shared/language/useT.ts';
import {
  hasFailed,
  isAsked,
  isAtEnd,
  needsPrediction,
  retryStepOf,
  type LessonState,
} from '../../../../content/lessons/LessonState.ts';
import { canAskAgain, hasPuzzle } from '../../../../content/lessons/secondRound.ts';
import { useLayout } from '../../../store/layout.ts';
import { useLesson } from '../../../store/lesson/lesson.ts';
import { askMissed, goToStep } from '../../../store/lesson/playLesson.ts';
import { isMotionReduced } from '../../../store/settings.ts';
import { isReplaying, useSlowMotion } from '../../../store/time/slowMotion.ts';
import { Button } from '../../../ui/Button.tsx';
import { Kbd } from '../../../ui/Kbd.tsx';
import { useNextExercise } from '../handIn/useNextExercise.ts';
import styles from './LessonBar.module.css';
import { useIsSimulating } from './useIsSimulating.ts';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import { goOn, openNext } from '../../../store/lesson/turnStep.ts';

/** The lesson's primary button, which performs the next action of the current step. */
export function MainButton({ state }: { readonly state: LessonState }) {
  const { at, phase } = state;
  const isAway = useLesson(({ own }) => own === 'aside') || phase === 'missed';
  const hasEnded = isAtEnd(state);
  const t = useT();
  const isSimulating = useIsSimulating();
  return (
    <div className={styles.main}>
      {isSimulating && <progress className={styles.progress} aria-label={t('lesson.working')} />}
      {isAway && <ToLesson at={at} />}
      {!isAway && hasEnded && <AtTheEnd state={state} />}
      {!isAway && !hasEnded && <Onwards state={state} isWorking={isSimulating} />}
    </div>
  );
}

interface OnwardsProps {
  readonly state: LessonState;
  /** Whether the lesson is busy, in which case pressing the button has no effect. */
  readonly isWorking: boolean;
}

function Onwards({ state, isWorking }: OnwardsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  const isTouched = useLesson(({ own }) => own !== null);
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const showsStills = useSlowMotion((motion) => isMotionReduced() && !isReplaying(motion));
  const { actions = [], task } = state.lesson.steps[state.at] ?? {};
  const isToFind = actions.length > 1 || task !== undefined;
  const [action] = actions;
  const isToAct = isAsked(state) && !needsPrediction(state) && action !== undefined && !isTouched;
  const isAway = state.first !== null;
  const onwards = isAway ? 'lesson.toFirst' : isTouched ? 'lesson.goOn' : 'lesson.next';
  const skip = showsStills ? 'lesson.nextFrame' : 'lesson.skip';
  const word = needsPrediction(state)
    ? t(isPresenting ? 'lesson.handsUp' : 'lesson.unsure')
    : isToAct
      ? isToFind
        ? t('lesson.showMe')
        : localize(action.text)
      : t(state.phase === 'moving' ? skip : onwards);
  const isQuiet = needsPrediction(state) || state.phase === 'moving' || (isToAct && isToFind);
  return (
    <Button
      look={isQuiet || isWorking ? 'plain' : 'strong'}
      aria-busy={isWorking || undefined}
      className={styles.button}
      onClick={() => void goOn(workspace)}
    >
      {isWorking ? t('lesson.working') : word}
      <Kbd keys="PgDn" />
    </Button>
  );
}

function ToLesson({ at }: { readonly at: number }) {
  const workspace = useWorkspace();
  const t = useT();
  return (
    <Button look="strong" className={styles.button} onClick={() => void goToStep(workspace, at)}>
      {t('lesson.toLesson')}
      <Kbd keys="PgDn" />
    </Button>
  );
}

/**
 * The buttons at the end of a lesson, which retry its task or open the next lesson. The retry
 * button comes first if the learner has not reached the goal.
 */
function AtTheEnd({ state }: { readonly state: LessonState }) {
  const workspace = useWorkspace();
  const t = useT();
  const { lesson } = state;
  const isFailed = hasFailed(state);
  const canAsk = canAskAgain(state);
  const next = useNextExercise(state);
  return (
    <>
      <Button
        look={isFailed ? 'strong' : 'plain'}
        className={styles.button}
        onClick={() =>
          void (canAsk ? askMissed(workspace) : goToStep(workspace, retryStepOf(lesson)))
        }
      >
        {t(canAsk ? 'lesson.askAgain' : hasPuzzle(lesson) ? 'lesson.again' : 'lesson.restart')}
        {isFailed && <Kbd keys="PgDn" />}
      </Button>
      {next !== null && (
        <Button
          look={isFailed ? 'plain' : 'strong'}
          className={styles.button}
          title={next.title}
          onClick={() => void openNext(workspace, state)}
        >
          {next.label}
          {!isFailed && <Kbd keys="PgDn" />}
        </Button>
      )}
    </>
  );
}
