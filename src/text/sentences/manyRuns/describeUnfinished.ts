/** States which runs ended before their clients had recovered, or before their writes were decided. */
import type { PlayedRun } from '../../../analysis/runs/experiments/ManyRuns.ts';
import { growsUntilRecovery, type MetricName } from '../../../model/formats/questions/metrics.ts';
import type { T } from '../../i18n/translate.ts';
import { describeCondition } from './describeQuestion.ts';
import { capitalized } from './describeSettings.ts';
import { metricText } from '../metrics/metricTexts.ts';

/** The runs of one choice in one case. */
export interface ChoiceRuns {
  readonly settings: string;
  readonly runs: readonly PlayedRun[];
}

/**
 * Adds those facts to the sentences about a metric. No recovery is the worst outage, so it comes first
 * if the metric is the outage or grows with it.
 */
export function withUnfinished(
  t: T,
  metric: MetricName,
  choices: readonly ChoiceRuns[],
  sentences: readonly string[],
): readonly string[] {
  if (metric === 'unrecoveredRuns' && sentences.length > 0) return sentences;
  const unrecovered = describeUnrecovered(t, choices);
  if (metric === 'lostWrites') return [...sentences, ...describeAtRisk(t, choices), ...unrecovered];
  if (unrecovered.length === 0 || !growsUntilRecovery(metric))
    return [...sentences, ...unrecovered];
  const isCounted = metric !== 'longestOutageS';
  const note = isCounted
    ? [t('runs.unrecoveredCount', { metric: metricText(t, metric, 'noun') })]
    : [];
  return [...unrecovered, ...note, ...sentences];
}

interface Scope {
  /** The description of the case, unless the reader knows it. */
  readonly faults?: string;
  /** Whether the experiment has other choices too, so that these must be named. */
  readonly isSubset?: boolean;
}

export function describeUnrecovered(
  t: T,
  choices: readonly ChoiceRuns[],
  { faults, isSubset = false }: Scope = {},
): readonly string[] {
  const inCase = (text: string): string =>
    capitalized(faults === undefined ? text : t('runs.unrecoveredWhen', { case: faults, text }));
  const counts = choices
    .map(({ settings, runs }) => ({
      condition: describeCondition(t, settings) ?? t('runs.unrecoveredUnchanged'),
      some: runs.filter(({ metrics }) => metrics.isFailing).length,
      runs: runs.length,
      count: runs.length,
    }))
    .filter(({ runs }) => runs > 0)
    .toSorted((a, b) => a.some / a.runs - b.some / b.runs);
  const affected = counts.filter(({ some }) => some > 0);
  const [best, worst] = [counts[0], affected.at(-1)];
  if (best === undefined || worst === undefined) return [];
  if (isSubset || (affected.length === 1 && counts.length > 1))
    return affected.toReversed().map((one) => inCase(t('runs.unrecoveredChoice', one)));
  const some = sum(counts.map((one) => one.some));
  const runs = sum(counts.map((one) => one.runs));
  if (some === runs) return [inCase(t('runs.unrecoveredAll', { runs, count: runs }))];
  const total = inCase(t('runs.unrecoveredSome', { some, runs }));
  if (best.some * worst.runs === worst.some * best.runs) return [total];
  const [least, most] = [best, worst].map((one) => t('runs.unrecoveredShare', one));
  return [total, t('runs.unrecoveredRange', { least, most })];
}

function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0);
}

/** A run that ends with writes at risk may still lose them, so its count of lost writes is too low. */
function describeAtRisk(t: T, choices: readonly ChoiceRuns[]): readonly string[] {
  const all = choices.flatMap(({ runs }) => runs);
  const some = all.filter(({ metrics }) => metrics.atRisk > 0).length;
  return some === 0 ? [] : [t('runs.findingAtRisk', { some, runs: all.length })];
}
