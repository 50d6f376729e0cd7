/**
 * Tabulates every metric for every fault scenario and configuration, for the page and the command
 * line.
 */
import { listMeasuredMetrics } from '../../../analysis/runs/experiments/checkMetrics.ts';
import type { T } from '../../i18n/translate.ts';
import {
  METRICS,
  distributionOf,
  type MetricName,
} from '../../../model/formats/questions/metrics.ts';
import type { ManyRuns } from '../../../analysis/runs/experiments/ManyRuns.ts';
import { deployedBy } from '../../../analysis/runs/experiments/builtInQuestions.ts';
import { describeCase, describeChoice, formatDistribution } from './describeQuestion.ts';

export interface MetricRows {
  readonly metrics: readonly MetricName[];
  readonly cases: readonly {
    readonly name: string;
    /** For each configuration, the median and range of each metric. */
    readonly choices: readonly {
      readonly name: string;
      readonly cells: readonly (readonly [string, string])[];
    }[];
  }[];
}

const ALWAYS: readonly MetricName[] = [
  'longestOutageS',
  'unnecessaryFailovers',
  'lostWrites',
  'writesAtRisk',
  'failedOrBlockedWrites',
];

export function metricRows(t: T, many: ManyRuns): MetricRows {
  const { question } = many;
  const asked = [
    ...question.cases.flatMap((one) => one.metrics),
    ...question.requirements.map(({ metric }) => metric),
  ];
  const metrics = listMeasuredMetrics(question, many.choices).filter(
    (metric) =>
      ALWAYS.includes(metric) ||
      METRICS[metric].needs?.includes('application') ||
      asked.includes(metric),
  );
  const deployed = deployedBy(question);
  const cases = question.cases.map((one, inCase) => ({
    name: describeCase(t, one, question, deployed),
    choices: question.choices.map((choice, index) => ({
      name: describeChoice(t, choice),
      cells: metrics.map((metric) =>
        formatDistribution(t, metric, distributionOf(many.values(index, inCase, metric))),
      ),
    })),
  }));
  return { metrics, cases };
}
