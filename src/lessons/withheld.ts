/** Decides which parts of the page are hidden, so that they do not give away an open prediction. */
import type { LessonState } from './LessonState.ts';
import { isQuestionOpen, predictionBefore } from './predictions.ts';

/**
 * `charts`: the question is on screen, so the page shows only roles, links, opinions and the
 * console. `advice`: the run is playing towards the answer, so the charts show what has
 * happened, but no advice and no forecast.
 */
export type Withheld = 'charts' | 'advice' | 'nothing';

export function withheldAt(state: LessonState): Withheld {
  if (isQuestionOpen(state)) return 'charts';
  const { lesson, at } = state;
  const asked = predictionBefore(lesson, at);
  const reveal = lesson.steps.findIndex(({ reveals }, place) => place >= asked && reveals);
  return asked >= 0 && at < reveal ? 'advice' : 'nothing';
}
