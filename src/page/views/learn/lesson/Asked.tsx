import { Fragment } from 'react';
import { useT } from '../../shared/language/useT.ts';
import type { LessonAction, Prediction } from '../../../../model/formats/lessons/Lesson.ts';
import {
  exampleOf,
  isAsked,
  offersChoice,
  ownAnswer,
  type LessonState,
} from '../../../../content/lessons/LessonState.ts';
import { predictionBefore } from '../../../../content/lessons/predictions.ts';
import { isQuestionOpen } from '../../../../content/lessons/withheld.ts';
import { useLayout } from '../../../store/layout.ts';
import { isShowOfHands } from '../../../store/lesson/hands.ts';
import { chooseOption, performLessonAction } from '../../../store/lesson/playLesson.ts';
import { Button } from '../../../ui/Button.tsx';
import { describeAttempts } from './describeProgress.ts';
import { Extras } from './Extras.tsx';
import { HandCount, HandsChart } from './Hands.tsx';
import styles from './LessonBar.module.css';
import { Reached, Task } from './Task.tsx';
import { PredictionResult } from './PredictionResult.tsx';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { useWorkspace } from '../../../store/session/context.ts';

/**
 * The area below a lesson step's text. It shows a prediction question, the available actions, or
 * whether the learner's answer was correct.
 */
export function Asked({ state }: { readonly state: LessonState }) {
  const { lesson, at } = state;
  const step = lesson.steps[at];
  if (step?.prediction !== undefined && isQuestionOpen(state))
    return <Question state={state} prediction={step.prediction} />;
  if (isAsked(state) && offersChoice(step)) return <Choice actions={step?.actions ?? []} />;
  if (isAsked(state) && step?.task !== undefined)
    return <Task key={at} state={state} goal={step.task} />;
  return (
    <div className={styles.asked}>
      <Reached state={state} />
      {step?.reveals === true ? <PredictionResult state={state} /> : <Remembered state={state} />}
      <Extras state={state} />
      {step?.reveals === true && <HandsChart state={state} />}
    </div>
  );
}

interface QuestionProps {
  readonly prediction: Prediction;
  readonly state: LessonState;
}

function Question({ prediction, state }: QuestionProps) {
  const workspace = useWorkspace();
  const isVote = useLayout(({ isPresenting }) => isShowOfHands(state, isPresenting));
  const localize = useLocalized();
  return (
    <fieldset className={styles.asked} data-vote={isVote || undefined}>
      <legend className={styles.question}>{localize(prediction.question)}</legend>
      {prediction.options.map(({ text }, option) => (
        // oxlint-disable-next-line react/no-array-index-key -- two options may have the same text
        <Fragment key={option}>
          <Button className={styles.option} onClick={() => void chooseOption(workspace, option)}>
            {localize(text)}
          </Button>
          {isVote && <HandCount state={state} option={option} label={localize(text)} />}
        </Fragment>
      ))}
    </fieldset>
  );
}

function Choice({ actions }: { readonly actions: readonly LessonAction[] }) {
  const workspace = useWorkspace();
  const localize = useLocalized();
  return (
    <div className={styles.asked}>
      {actions.map((action) => (
        <Button
          key={action.text.en}
          className={styles.option}
          onClick={() => void performLessonAction(workspace, action)}
        >
          {localize(action.text)}
        </Button>
      ))}
    </div>
  );
}

/**
 * Shows the learner's answer to a prediction question while the result has not been revealed yet.
 * Otherwise it lists the learner's attempts so far, and whether each one solved the problem.
 */
function Remembered({ state }: { readonly state: LessonState }) {
  const t = useT();
  const localize = useLocalized();
  const { tries, lesson, at } = state;
  const asked = predictionBefore(lesson, at);
  const isUndecided = !lesson.steps.slice(asked, at).some(({ reveals }) => reveals === true);
  const own = ownAnswer(state);
  if (own !== undefined && isUndecided)
    return <p className={styles.quiet}>{t('lesson.expected', { said: localize(own.text) })}</p>;
  const example = exampleOf(state);
  if (example !== undefined)
    return (
      <p className={styles.quiet}>{t('lesson.example', { action: localize(example.text) })}</p>
    );
  if (tries.length === 0) return null;
  return (
    <p className={styles.quiet} data-attempts>
      {describeAttempts(t, localize, tries)}
    </p>
  );
}
