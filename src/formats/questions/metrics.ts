/** The figures that a question can ask for, each in the unit in which people say it. */
import type { RunMetrics } from '../../protocol/Measuring.ts';

interface Metric {
  /** `runs`: what counts is in how many runs it happens at all. */
  readonly unit: 's' | 'ms' | 'count' | 'runs';
  readonly of: (run: RunMetrics) => number;
}

export const METRICS = {
  /** Infinity: clients were still not served when the run ended. */
  outage: { unit: 's', of: ({ isBack, outageUs }) => (isBack ? outageUs / 1e6 : Infinity) },
  replaced: { unit: 'runs', of: ({ replaced }) => replaced },
  lost: { unit: 'count', of: ({ lost }) => lost },
  atRisk: { unit: 'count', of: ({ atRisk }) => atRisk },
  unwritten: { unit: 'count', of: ({ unwritten }) => unwritten },
  latency: { unit: 'ms', of: ({ latencyUs }) => latencyUs / 1e3 },
  slowest: { unit: 'ms', of: ({ slowestUs }) => slowestUs / 1e3 },
  errors: { unit: 'count', of: ({ errors }) => errors },
  redirects: { unit: 'count', of: ({ redirects }) => redirects },
  moving: { unit: 's', of: ({ movingUs }) => movingUs / 1e6 },
} as const satisfies Readonly<Record<string, Metric>>;

export type MetricName = keyof typeof METRICS;
export const METRIC_NAMES = Object.keys(METRICS) as readonly MetricName[];

/** How the values of many runs lie. Each of these is the value of some run. */
export interface Spread {
  readonly runs: number;
  /** Runs in which it is more than 0. */
  readonly some: number;
  readonly least: number;
  /** 5 and 95 in 100 lie at or below. */
  readonly low: number;
  readonly median: number;
  readonly high: number;
  readonly most: number;
}

/** By nearest rank; all 0 of no values. */
export function spreadOf(values: readonly number[]): Spread {
  const sorted = Float64Array.from(values).toSorted();
  const at = (percent: number): number =>
    sorted[Math.max(0, Math.ceil((sorted.length * percent) / 100) - 1)] ?? 0;
  const some = values.filter((value) => value > 0).length;
  const [least, low, median, high, most] = [at(0), at(5), at(50), at(95), at(100)];
  return { runs: values.length, some, least, low, median, high, most };
}
