import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import type { LessonState } from '../../../content/lessons/LessonState.ts';
import { exampleAction } from '../../../content/lessons/moves.ts';
import { predictionBefore } from '../../../content/lessons/predictions.ts';
import { runNumberAt } from '../../../content/lessons/stepNumbers.ts';
import { isQuestionOpen } from '../../../content/lessons/withheld.ts';
import type { PredictionOption } from '../../../model/formats/lessons/Lesson.ts';
import { useLesson } from '../../store/lesson/lesson.ts';
import { pageClockStore } from '../../store/time/rendering.ts';
import { speedKeyOf } from '../../views/learn/lesson/Ruler.tsx';
import { Sentence } from '../../views/learn/lesson/Sentence.tsx';
import { useLocalized } from '../../views/shared/labels/useLocalized.ts';
import { useT } from '../../views/shared/language/useT.ts';
import { LessonStage } from '../layouts/LessonStage.tsx';
import { createWorkspaceStore } from '../../store/session/scoped.ts';
import { useScopedStore } from '../../store/session/context.ts';
import styles from './LessonSlide.module.css';

/** The correct option, while the slide of an answer is shown. */
export const answerStore = createWorkspaceStore<PredictionOption | null>(() => null);

/** A lesson's step without its controls. The video rests for long enough to read the `data-read` elements. */
export function LessonSlide(): ReactNode {
  const state = useLesson((open) => open.state);
  const answer = useScopedStore(answerStore);
  if (state === null) return null;
  const { steps } = state.lesson;
  return (
    <div className={styles.slide} data-room>
      <Heading state={state} />
      <div className={styles.caption} data-read={answer === null || undefined}>
        <Sentence state={state} />
      </div>
      <LessonStage hasControls={false} />
      {steps.some(({ prediction, actions }) => prediction ?? actions) && (
        <div className={styles.asked} data-read>
          <Asked state={state} answer={answer} />
        </div>
      )}
    </div>
  );
}

function Heading({ state: { lesson, at } }: { readonly state: LessonState }): ReactNode {
  const t = useT();
  const speed = useScopedStore(pageClockStore, (frame) => frame?.speed ?? 0);
  const run = runNumberAt(lesson, at);
  return (
    <header className={styles.heading}>
      <h1>{useLocalized()(lesson.title)}</h1>
      {speed > 0 && <span>{t(speedKeyOf(speed))}</span>}
      {run > 1 && <span>{t('lesson.run', { run })}</span>}
      <span>{t('lesson.steps', { at: at + 1, of: lesson.steps.length })}</span>
    </header>
  );
}

interface AskedProps {
  readonly state: LessonState;
  readonly answer: PredictionOption | null;
}

/** The open question, the question with its answer, or the action that leads to the next step. */
function Asked({ state, answer }: AskedProps): ReactNode {
  const t = useT();
  const localize = useLocalized();
  const { lesson, at } = state;
  const step = lesson.steps[at];
  const asking = answer ? lesson.steps[predictionBefore(lesson, at)] : step;
  const action = step && exampleAction(step);
  if (asking?.prediction === undefined || (answer === null && !isQuestionOpen(state)))
    return action && <p>{t('export.action', { action: localize(action.text) })}</p>;
  return (
    <>
      <b>{localize(asking.prediction.question)}</b>
      {asking.prediction.options.map((option, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- two options may have the same text
        <span key={index} data-correct={answer === null ? undefined : option === answer}>
          {option === answer && <Check size="1em" />}
          {localize(option.text)}
        </span>
      ))}
    </>
  );
}
