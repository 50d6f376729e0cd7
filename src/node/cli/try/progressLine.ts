import type { Experiment } from '../../../analysis/runs/experiments/Experiment.ts';
import type { Share } from '../../../analysis/runs/experiments/ManyRuns.ts';
import { describeProgress } from '../../../text/sentences/manyRuns/describeProgress.ts';
import { englishWords } from './answerText.ts';
import { measurePace } from '../../../analysis/runs/experiments/measurePace.ts';

/** Returns a function that describes the progress of an experiment that is about to start. */
export function progressLine(
  { many, search }: Experiment,
  share: Share,
): (elapsedMs: number) => string {
  const t = englishWords();
  const runs = many.runsLeft(share);
  return (elapsedMs) =>
    search !== null && search.done > 0
      ? t('runs.worstSearching', { done: search.done })
      : describeProgress(t, many, runs, measurePace(many, elapsedMs));
}
