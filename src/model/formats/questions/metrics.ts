/** The metrics that an experiment can report, each in its display unit. */
import { knownViolations } from '../../protocol/Application.ts';
import {
  APPLICATION_METRICS,
  TRAFFIC_METRICS,
  type RunMetrics,
  type TrafficMetrics,
} from '../../protocol/Measuring.ts';

interface Metric {
  /**
   * The metric's unit. `runs` means that the result is the number of simulation runs in which the
   * measured event occurred at least once.
   */
  readonly unit: 's' | 'ms' | '%' | 'count' | 'runs';
  readonly of: (run: RunMetrics) => number;
}

/** A run without traffic has no value, and so meets no requirement. */
function ofTraffic(name: keyof TrafficMetrics): Metric['of'] {
  return ({ traffic }) => traffic?.[name] ?? NaN;
}

export function needsTraffic(metric: MetricName): boolean {
  return TRAFFIC_METRICS.some((name) => name === metric);
}

export function isOfApplication(metric: MetricName): boolean {
  return APPLICATION_METRICS.some((name) => name === metric);
}

/** Whether a metric has no final value in a run whose clients never recover. */
export function growsUntilRecovery(metric: MetricName): boolean {
  return ['longestOutageS', 'failedOrBlockedWrites', 'failedCommands', 'failedRequests'].includes(
    metric,
  );
}

/** A rule that was not checked has no value, and so meets no requirement. */
function violationsOf({ application }: RunMetrics): number {
  return knownViolations(application) ?? NaN;
}

export const METRICS = {
  /**
   * The client outage in seconds. It is Infinity if clients had not recovered when the run ended.
   */
  longestOutageS: { unit: 's', of: (run) => (run.isFailing ? Infinity : run.outageUs / 1e6) },
  unnecessaryFailovers: { unit: 'runs', of: (run) => run.unnecessaryFailovers },
  lostWrites: { unit: 'count', of: ({ lost }) => lost },
  writesAtRisk: { unit: 'count', of: ({ atRisk }) => atRisk },
  failedOrBlockedWrites: { unit: 'count', of: (run) => run.failedOrBlocked },
  p99LatencyBeforeMs: { unit: 'ms', of: ({ latencyUs }) => latencyUs / 1e3 },
  p99LatencyWorstMs: { unit: 'ms', of: ({ slowestUs }) => slowestUs / 1e3 },
  failedCommands: { unit: 'count', of: ({ errors }) => errors },
  redirects: { unit: 'count', of: ({ redirects }) => redirects },
  migrationTimeS: { unit: 's', of: ({ movingUs }) => movingUs / 1e6 },
  servedPerSecond: { unit: 'count', of: ofTraffic('servedPerSecond') },
  unservedPercent: { unit: '%', of: ofTraffic('unservedPercent') },
  hitRatePercent: { unit: '%', of: ofTraffic('hitRatePercent') },
  missRatePercent: { unit: '%', of: ofTraffic('missRatePercent') },
  evictedKeys: { unit: 'count', of: ofTraffic('evictedKeys') },
  staleReads: { unit: 'count', of: ofTraffic('staleReads') },
  violations: { unit: 'runs', of: violationsOf },
  failedRequests: { unit: 'count', of: ({ application }) => application?.failedRequests ?? NaN },
} as const satisfies Readonly<Record<string, Metric>>;

export type MetricName = keyof typeof METRICS;
export const METRIC_NAMES = Object.keys(METRICS) as readonly MetricName[];

/** The older names of metrics, which stored questions and lessons have. */
const OLDER_NAMES: Readonly<Record<string, string>> = {
  longestOutageS: 'outage',
  unnecessaryFailovers: 'replaced',
  lostWrites: 'lost',
  writesAtRisk: 'atRisk',
  failedOrBlockedWrites: 'unwritten',
  p99LatencyBeforeMs: 'latency',
  p99LatencyWorstMs: 'slowest',
  failedCommands: 'errors',
  migrationTimeS: 'moving',
};

/** Content IDs and the fingerprints of shards are computed from these names. */
export function olderMetricName(metric: string): string {
  return OLDER_NAMES[metric] ?? metric;
}

/** Returns the metric that has this name or older name, in any case. */
export function metricNamed(name: string): MetricName | undefined {
  const typed = name.trim().toLowerCase();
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
