import { withFactors } from '../../../../model/formats/questions/factors.ts';
import type { MetricName } from '../../../../model/formats/questions/metrics.ts';
import type { Question } from '../../../../model/formats/questions/Question.ts';
import { readChoices } from '../planRuns.ts';
import { listOfferedFactors, withOfferedFactor } from './offeredFactors.ts';
import { withNeedsOf } from './withNeedsOf.ts';

/**
 * Makes a metric the measure of the first case, with the settings that it needs. If those rule out the
 * factors, as Cluster rules out a setting of Sentinel, the deployment's usual factor replaces them.
 */
export function withMeasure(given: Question, metric: MetricName): ReturnType<typeof withNeedsOf> {
  const cases = given.cases.map((one, at) => (at === 0 ? { ...one, metrics: [metric] } : one));
  const { question, added } = withNeedsOf({ ...given, cases }, metric);
  if (added === '' || readChoices(question).ok) return { question, added };
  const plain = withFactors({ ...question, choices: [''] }, []);
  const usual = withOfferedFactor(plain, 0, listOfferedFactors(plain)[0]?.setting ?? '');
  return { question: readChoices(usual).ok ? usual : question, added };
}
