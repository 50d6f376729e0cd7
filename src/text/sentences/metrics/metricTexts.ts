import {
  fieldOf,
  INFO_COMMANDS,
  isFieldMetric,
} from '../../../model/formats/questions/fieldMetrics.ts';
import { METRICS, type MetricName } from '../../../model/formats/questions/metrics.ts';
import type { ExperimentTexts } from '../../../model/protocol/metrics/Metric.ts';
import type { T } from '../../i18n/translate.ts';

/** One of the texts of a metric, which may be a field of INFO or CLUSTER INFO. */
export function metricText(t: T, metric: MetricName, form: keyof ExperimentTexts): string {
  if (!isFieldMetric(metric)) return t(`runs.${form}_${metric}`);
  const { command, field } = fieldOf(metric);
  return t(`runs.field_${form}`, { command: INFO_COMMANDS[command], field });
}

/** A metric's name with its unit, such as "Longest outage (s)". */
export function metricTitle(t: T, metric: MetricName): string {
  const { unit } = METRICS[metric];
  const name = metricText(t, metric, 'name');
  if (unit === 'count' || unit === 'runs') return name;
  return t(`runs.titleIn_${unit === '%' ? 'percent' : unit}`, { name });
}
