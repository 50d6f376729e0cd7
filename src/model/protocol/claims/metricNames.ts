/** The names of the metrics that a lesson can show or wait for. */
import { LESSON_METRICS } from '../metrics/lessonMetrics.table.ts';
import type { LessonMetric } from '../metrics/Metric.ts';

export type ClaimMetricName = keyof typeof LESSON_METRICS;
export const CLAIM_METRIC_NAMES = Object.keys(LESSON_METRICS) as readonly ClaimMetricName[];

/** Each metric's older name, which files may still use, or its only name. */
export const OLDER_METRIC_NAMES = Object.fromEntries(
  Object.entries<LessonMetric>(LESSON_METRICS).map(([name, row]) => [
    name,
    row.olderLessonName ?? name,
  ]),
) as Readonly<Record<ClaimMetricName, string>>;
