/** Looks up the metrics that an experiment can report, and summarizes their values over many runs. */
import { EXPERIMENT_METRICS } from '../../protocol/metrics/experimentMetrics.table.ts';
import { probed, type ExperimentMetric } from '../../protocol/metrics/Metric.ts';
import { fieldOf, isFieldMetric, type FieldMetricName } from './fieldMetrics.ts';

type Catalogue = typeof EXPERIMENT_METRICS;
type Metric = Omit<ExperimentMetric, 'english'>;

/** A metric that has a row in the catalogue. */
export type CatalogueName = keyof Catalogue;
export type MetricName = CatalogueName | FieldMetricName;
export type RequestedMetricName = {
  [Name in CatalogueName]: Catalogue[Name] extends { isOnRequest: true } ? Name : never;
}[CatalogueName];

export const METRIC_NAMES = Object.keys(EXPERIMENT_METRICS) as readonly CatalogueName[];

/** The row of a field is made on demand, so that the page's first load lacks the long list of fields. */
export const METRICS = new Proxy<object>(EXPERIMENT_METRICS, {
  get: (rows, name) =>
    typeof name === 'string' && isFieldMetric(name) ? fieldMetric(name) : Reflect.get(rows, name),
}) as Readonly<Record<MetricName, Metric>>;

function fieldMetric(name: FieldMetricName): Metric {
  const needs = fieldOf(name).command === 'clusterInfo' ? (['cluster'] as const) : [];
  return { unit: 'count', needs, isOnRequest: true, of: probed(name) };
}

/** Whether a metric has no final value in a run whose clients never recover. */
export function growsUntilRecovery(metric: MetricName): boolean {
  return METRICS[metric].growsUntilRecovery === true;
}

/** Content IDs and the fingerprints of shards are computed from these names. */
export function olderMetricName(metric: string): string {
  const name = METRIC_NAMES.find((one) => one === metric);
  return (name && METRICS[name].olderName) ?? metric;
}

/** Returns the metric that has this name or older name, in any case. */
export function metricNamed(name: string): MetricName | undefined {
  const typed = name.trim().toLowerCase();
  const ofField = typed.replace(/^clusterinfo\./, 'clusterInfo.');
  if (isFieldMetric(ofField)) return ofField;
  return METRIC_NAMES.find((one) =>
    [one, olderMetricName(one)].some((known) => known.toLowerCase() === typed),
  );
}

/** The distribution of a metric over many runs. Each quantile is the value of an actual run. */
export interface Distribution {
  readonly runs: number;
  /** Number of runs with a value above 0. */
  readonly some: number;
  readonly least: number;
  /** `low` and `high` are the 5th and 95th percentiles. */
  readonly low: number;
  readonly median: number;
  readonly high: number;
  readonly most: number;
  /** The number of outages that never ended, if there are any. */
  readonly unrecovered?: number;
}

/** Summarizes values using nearest-rank percentiles. All fields are 0 for an empty list. */
export function distributionOf(values: readonly number[]): Distribution {
  const sorted = Float64Array.from(values).toSorted();
  const at = (percent: number): number =>
    sorted[Math.max(0, Math.ceil((sorted.length * percent) / 100) - 1)] ?? 0;
  const some = values.filter((value) => value > 0).length;
  const least = at(0);
  const low = at(5);
  const median = at(50);
  const high = at(95);
  const most = at(100);
  const unrecovered = values.filter((value) => value === Infinity).length;
  const spread = { runs: values.length, some, least, low, median, high, most };
  return unrecovered === 0 ? spread : { ...spread, unrecovered };
}
