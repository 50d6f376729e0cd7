/** The catalogue's metrics as a lesson shows them. */
import type { ClaimMetricName } from '../../../model/protocol/claims/metricNames.ts';
import { LESSON_METRICS } from '../../../model/protocol/metrics/lessonMetrics.table.ts';
import type { LessonMetric } from '../../../model/protocol/metrics/Metric.ts';

export interface ClaimMetric extends Pick<LessonMetric, 'read'> {
  readonly unit: Exclude<LessonMetric['unit'], 'runs'>;
}

/** A lesson has only one run, so it shows a count where an experiment counts the affected runs. */
export const CLAIM_METRICS = Object.fromEntries(
  Object.entries(LESSON_METRICS).map(([name, { unit, read }]) => [
    name,
    { unit: unit === 'runs' ? 'count' : unit, read },
  ]),
) as Readonly<Record<ClaimMetricName, ClaimMetric>>;
