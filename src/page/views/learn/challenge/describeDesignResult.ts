import { METRICS } from '../../../../model/formats/questions/metrics.ts';
import type { ManyRuns } from '../../../../analysis/runs/experiments/ManyRuns.ts';
import type { RequirementResult } from '../../../../analysis/runs/experiments/requirements.ts';
import type { T } from '../../shared/language/useT.ts';
import {
  placementFlawsOf,
  worstRunOf,
  type WorstRun,
} from '../../../../content/lessons/challenges/designResults.ts';
import { resultsOf } from '../../../../content/lessons/challenges/judge.ts';
import { formatWithUnit } from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { translateOptional } from '../../../../text/i18n/translate.ts';
import { metricText } from '../../../../text/sentences/metrics/metricTexts.ts';

/** Says how a design did against one goal and, if it missed the goal, what went wrong. */
export function describeDesignResult(t: T, many: ManyRuns, goal: number): string {
  const result = resultsOf(many)[goal];
  const worst = result && worstRunOf(many, result);
  if (!result || !worst) return '';
  const { runs } = result.spread;
  const missed = runs - result.within;
  if (result.holds) return t('design.metIn', { count: runs });
  if (missed === 0) return t('design.invalid');
  const sentences = [...describeHarm(t, result, worst), t('design.missedIn', { missed, runs })];
  return sentences.join(' ').replaceAll('。 ', '。');
}

function describeHarm(t: T, { metric, spread }: RequirementResult, worst: WorstRun): string[] {
  if (!Number.isFinite(spread.most)) {
    const [flaw] = placementFlawsOf(worst);
    if (flaw === undefined) return [t('design.neverBack')];
    return [t(`design.flaw_${flaw.kind}`, { ...flaw, site: flaw.site + 1 })];
  }
  if (metric !== 'lostWrites') {
    const params = {
      metric: metricText(t, metric, 'name'),
      value: formatWithUnit(t, metric, spread.most),
    };
    return [
      translateOptional(t, `design.worst_${metric}`, params) || t('design.worstValue', params),
    ];
  }
  return (['lostWrites', 'writesAtRisk'] as const)
    .map((kind) => [kind, METRICS[kind].of(worst.metrics)] as const)
    .filter(([, count]) => count > 0)
    .map(([kind, count]) => t(`design.worst_${kind}`, { value: formatWithUnit(t, kind, count) }));
}
