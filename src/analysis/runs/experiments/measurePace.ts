import { runCount } from '../../../model/formats/questions/Question.ts';
import type { ManyRuns } from './ManyRuns.ts';

/** After this time, a rough estimate is more useful than none. */
const PATIENCE_MS = 2_000;

/**
 * Returns the wall-clock time of one run. Choices differ in cost, so it is null until one seed's worth
 * of runs has finished, unless that takes long.
 *
 * @param doneBefore the runs that had finished when the clock started
 */
export function measurePace(many: ManyRuns, elapsedMs: number, doneBefore = 0): number | null {
  const played = many.progress - doneBefore;
  const isTypical = played >= runCount({ ...many.question, seeds: 1 });
  return played > 0 && (isTypical || elapsedMs >= PATIENCE_MS) ? elapsedMs / played : null;
}
