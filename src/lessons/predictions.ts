/** Finds a lesson's prediction questions. The first screen loads this file, so it imports only types. */
import type { Lesson } from '../formats/lessons/Lesson.ts';
import type { Asking } from './LessonState.ts';

/**
 * Whether the prediction question is on screen. It stays on screen until the run continues, so that
 * a teacher can take a show of hands and choose an answer.
 */
export function isQuestionOpen({ lesson, at, predictions, phase, first }: Asking): boolean {
  const { prediction, actions = [] } = lesson.steps[at] ?? {};
  const isUnsaid = predictions[at] === undefined || (predictions[at] === -1 && actions.length < 2);
  return prediction !== undefined && phase === 'told' && first === null && isUnsaid;
}

/**
 * Returns the index of the last step at or before `at` that has a prediction question, or -1 if
 * there is none.
 */
export function predictionBefore({ steps }: Lesson, at: number): number {
  return steps.findLastIndex(({ prediction }, place) => place <= at && prediction !== undefined);
}
