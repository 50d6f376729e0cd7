/** Describes how many runs of an experiment have finished, and how long the others will take. */
import type { ManyRuns } from '../../../analysis/runs/experiments/ManyRuns.ts';
import { formatInteger } from '../../../model/base/formatQuantity.ts';
import type { T } from '../../i18n/translate.ts';

/** Time estimates longer than this are given in minutes. */
const SECONDS_MAX = 90;

/** @param msPerRun the result of `measurePace` */
export function describeProgress(
  t: T,
  many: ManyRuns,
  runs: number,
  msPerRun: number | null,
): string {
  const counts = { done: formatInteger(many.done), runs: formatInteger(runs) };
  if (msPerRun === null) return t('runs.runsDone', counts);
  const time = formatTimeLeft(runs - many.progress, msPerRun);
  return t('runs.runsDoneTimeLeft', { ...counts, time });
}

export function formatTimeLeft(runsLeft: number, msPerRun: number): string {
  const seconds = Math.ceil((runsLeft * msPerRun) / 1_000);
  return seconds > SECONDS_MAX ? `${Math.round(seconds / 60)} min` : `${seconds} s`;
}
