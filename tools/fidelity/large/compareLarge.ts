/**
 * Compares a real cluster's metrics with simulated metrics. The samples are small, so no pass or
 * fail verdict is given.
 */
import { phaseStats } from '../stats.ts';
import {
  LARGE_CLUSTER_METRICS,
  type LargeClusterMetrics,
  type LargeRecord,
} from './LargeRecord.ts';
import { runLargeTrial } from './largeTrials.ts';

const RUNS_MAX = 40;
/**
 * The work budget for each real cluster that is compared, as node pairs summed over all simulated
 * runs. A run's cost grows with the square of its node count, so larger clusters get fewer runs.
 */
const PAIRS = 500_000;

/** @param runs the number of runs to simulate; defaults to as many as fit in a few seconds */
export function simulateLargeCluster(
  record: LargeRecord,
  runs = runsFor(record),
): readonly LargeClusterMetrics[] {
  return Array.from({ length: runs }, (_, at) => runLargeTrial(record, at + 1));
}

function runsFor({ nodes }: LargeRecord): number {
  return Math.min(RUNS_MAX, Math.ceil(PAIRS / nodes ** 2));
}

export function largeClusterLines(
  record: LargeRecord,
  simulated: readonly LargeClusterMetrics[],
): readonly string[] {
  const { kind, nodes, masters, nodeTimeoutMs, killed, source, says, runs } = record;
  const what = { idle: 'idle', kill: 'a master killed', mass: `${killed} masters killed` }[kind];
  return [
    `\n${nodes} nodes, ${masters} masters, node-timeout ${nodeTimeoutMs}, ${what}: ${source}`,
    ...(says === undefined ? [] : [`  ${says}`]),
    ...Object.keys((says === undefined ? runs : simulated)[0] ?? {}).map((name) => {
      const label = (LARGE_CLUSTER_METRICS[name] ?? name).padEnd(36);
      return `  ${label} real ${spanOf(runs, name).padEnd(44)} simulated ${spanOf(simulated, name)}`;
    }),
  ];
}

/** Formats the median, the range, and the number of runs that have the metric. */
function spanOf(runs: readonly LargeClusterMetrics[], name: string): string {
  const asked = runs.filter((run) => name in run);
  const stats = phaseStats(asked.flatMap((run) => run[name] ?? []));
  if (stats === null) return asked.length === 0 ? '–' : `in none of ${asked.length}`;
  if (asked.length === 1) return short(stats.med);
  const count = stats.n === asked.length ? `${stats.n} runs` : `${stats.n} of ${asked.length} runs`;
  return `${short(stats.med)} (${short(stats.min)}-${short(stats.max)}, ${count})`;
}

function short(value: number): string {
  return String(value >= 100 ? Math.round(value) : Math.round(value * 10) / 10);
}
