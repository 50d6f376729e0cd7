/** States which runs ended before their clients had recovered, or before their writes were decided. */
import type { PlayedRun } from '../../../analysis/runs/experiments/ManyRuns.ts';
import { growsUntilRecovery, type MetricName } from '../../../model/formats/questions/metrics.ts';
import type { T } from '../../i18n/translate.ts';
import { describeCondition } from './describeQuestion.ts';
import { capitalized } from './describeSettings.ts';

/** The runs of one choice in one case. */
export interface ChoiceRuns {
  readonly settings: string;
  readonly runs: readonly PlayedRun[];
}

/** A sentence names at most this many choices, the worst first. */
const NAMED_MAX = 3;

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
  const unrecovered = describeUnrecovered(t, choices);
  if (metric === 'lostWrites') return [...sentences, ...describeAtRisk(t, choices), ...unrecovered];
  if (unrecovered.length === 0 || !growsUntilRecovery(metric))
    return [...sentences, ...unrecovered];
  const isCounted = metric !== 'longestOutageS';
  const note = isCounted ? [t('runs.unrecoveredCount', { metric: t(`runs.noun_${metric}`) })] : [];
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
  return wordUnrecovered(t, choices, isSubset).map((text) =>
    capitalized(faults === undefined ? text : t('runs.unrecoveredWhen', { case: faults, text })),
  );
}

function wordUnrecovered(
  t: T,
  choices: readonly ChoiceRuns[],
  isSubset: boolean,
): readonly string[] {
  const counts = choices.map(({ settings, runs }) => ({
    condition: describeCondition(t, settings) ?? t('runs.unrecoveredUnchanged'),
    some: runs.filter(({ metrics }) => metrics.isFailing).length,
    runs: runs.length,
  }));
  const affected = counts
    .filter(({ some }) => some > 0)
    .toSorted((a, b) => b.some / b.runs - a.some / a.runs);
  const [worst] = affected;
  if (worst === undefined) return [];
  const runs = counts.reduce((sum, one) => sum + one.runs, 0);
  if (!isSubset && counts.every((one) => one.some === one.runs))
    return [t('runs.unrecoveredAll', { runs, count: runs })];
  if (!isSubset && counts.length === 1) return [t('runs.unrecoveredAlone', worst)];
  const named = affected
    .slice(0, NAMED_MAX)
    .map((one) => t('runs.unrecoveredChoice', { ...one, count: one.runs }));
  const others = affected.slice(NAMED_MAX).reduce((sum, { some }) => sum + some, 0);
  const parts = others === 0 ? named : [...named, t('runs.unrecoveredOthers', { count: others })];
  return [t('runs.unrecoveredSome', { choices: parts.join(t('runs.and')) })];
}

/** A run that ends with writes at risk may still lose them, so its count of lost writes is too low. */
function describeAtRisk(t: T, choices: readonly ChoiceRuns[]): readonly string[] {
  const all = choices.flatMap(({ runs }) => runs);
  const some = all.filter(({ metrics }) => metrics.atRisk > 0).length;
  return some === 0 ? [] : [t('runs.findingAtRisk', { some, runs: all.length })];
}
