import type { Experiment } from '../../analysis/experiments/Experiment.ts';
import type { Share } from '../../analysis/experiments/ManyRuns.ts';
import { describeProgress } from '../../sentences/manyRuns/describeProgress.ts';
import { englishWords } from './answerText.ts';

const LOG_INTERVAL_MS = 20_000;

/** Returns a function that prints an occasional line of progress where no terminal shows it, as in a CI log. */
export function createProgressLog(): (text: string) => void {
  let loggedMs = performance.now();
  return (text) => {
    if (process.stderr.isTTY || performance.now() - loggedMs < LOG_INTERVAL_MS) return;
    loggedMs = performance.now();
    console.error(text);
  };
}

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
      : describeProgress(t, many, runs, elapsedMs);
}
