/** Decides which results of the what-if simulations the headline acts on. */
import type { Diagnosis, SymptomKind, RemedyResult } from '../../protocol/Diagnosis.ts';
import type { DomainFailure, ResilienceReport } from '../../protocol/ResilienceReport.ts';

/**
 * Symptoms that persist until an operator acts. Lost writes and a replaced master are excluded
 * because they are past events. A broken replica is excluded because it does not affect clients.
 */
const ACUTE: ReadonlySet<SymptomKind> = new Set([
  'unserved',
  'restless',
  'flapping',
  'abandoned',
  'divided',
]);

/**
 * Whether there is a symptom that will not end on its own, so that the diagnosis panel has
 * something to show.
 */
export function isLasting(diagnosis: Diagnosis | null): boolean {
  return diagnosis !== null && diagnosis.symptom !== null && diagnosis.passesAfterUs < 0;
}

/**
 * Whether the symptom requires an operator to act. If so, the headline offers the recommended
 * remedy.
 */
export function needsRemedy(diagnosis: Diagnosis | null): boolean {
  const kind = diagnosis?.symptom?.kind;
  return isLasting(diagnosis) && kind !== undefined && ACUTE.has(kind);
}

/**
 * Returns the remedy to recommend, or null if there is none. A remedy that loses data is never
 * recommended. While the search is running, neither is one that leaves writes at risk, because a
 * later result may save them.
 */
export function recommendedRemedy({ trials, isComplete }: Diagnosis): RemedyResult | null {
  const [best] = trials;
  if (best?.helps !== true || !best.keepsData) return null;
  return isComplete || best.atRisk === 0 ? best : null;
}

/** Whether the search has finished, and every remedy that helped loses data or leaves it at risk. */
export function hasOnlyLossyRemedies({ trials, isComplete }: Diagnosis): boolean {
  const helpful = trials.filter(({ helps }) => helps);
  return isComplete && helpful.length > 0 && helpful.every(({ keepsData }) => !keepsData);
}

/** Returns the worst single failure that leaves slots unserved, or null if none is known. */
export function warningOf(report: ResilienceReport | 'asked' | null): DomainFailure | null {
  if (report === null || report === 'asked' || !report.isComplete) return null;
  return [...report.risks, ...report.counted].find(({ unserved }) => unserved > 0) ?? null;
}
