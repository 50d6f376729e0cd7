/** Decides which parts of the page are hidden, so that they do not give away an open prediction. */
import type { Asking, LessonState } from './LessonState.ts';
import { predictionBefore } from './predictions.ts';

/**
 * `charts`: the question is on screen, so the page shows only roles, links, opinions and the
 * console. `advice`: the run is playing towards the answer, so the charts show what has
 * happened, but no advice and no forecast.
 */
export type Withheld = 'charts' | 'advice' | 'nothing';

/**
 * Whether the prediction question is on screen. It stays on screen until the run continues, so that
 * a teacher can take a show of hands and choose an answer.
 */
export function isQuestionOpen({ lesson, at, predictions, phase, first }: Asking): boolean {
  const { prediction, actions = [] } = lesson.steps[at] ?? {};
  const isUnsaid = predictions[at] === undefined || (predictions[at] === -1 && actions.length < 2);
  return prediction !== undefined && phase === 'told' && first === null && isUnsaid;
}

export function withheldAt(state: LessonState): Withheld {
  if (isQuestionOpen(state)) return 'charts';
  const { lesson, at } = state;
  const asked = predictionBefore(lesson, at);
  const reveal = lesson.steps.findIndex(({ reveals }, place) => place >= asked && reveals);
  return asked >= 0 && at < reveal ? 'advice' : 'nothing';
}

/** Whether a question about lost writes is open or not yet revealed, so that no write is shown as at risk. */
export function hidesRiskAt(state: LessonState): boolean {
  if (withheldAt(state) === 'nothing') return false;
  const { lesson, at } = state;
  const { options = [] } = lesson.steps[predictionBefore(lesson, at)]?.prediction ?? {};
  // The claim `lostWrite` and the metrics of lost writes can be nested at any depth of a condition.
  return options.some(({ isTrue }) => /"lost(?:Write|OrUndelivered)/.test(JSON.stringify(isTrue)));
}
