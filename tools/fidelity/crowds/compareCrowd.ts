/** A real cluster's figures beside those of simulated ones. Samples are small: they are shown, and not judged. */
import { phaseStats } from '../stats.ts';
import { CROWD_FIGURES, type CrowdFigures, type CrowdRecord } from './CrowdRecord.ts';
import { runCrowdTrial } from './crowdTrials.ts';

const RUNS_MAX = 40;
/** A run's work grows with the square of its nodes: so many pairs of nodes are simulated for each record. */
const PAIRS = 500_000;

/** @param runs absent = as many as take some seconds */
export function simulateCrowd(
  record: CrowdRecord,
  runs = runsFor(record),
): readonly CrowdFigures[] {
  return Array.from({ length: runs }, (_, at) => runCrowdTrial(record, at + 1));
}

function runsFor({ nodes }: CrowdRecord): number {
  return Math.min(RUNS_MAX, Math.ceil(PAIRS / nodes ** 2));
}

export function crowdLines(
  record: CrowdRecord,
  simulated: readonly CrowdFigures[],
): readonly string[] {
  const { kind, nodes, masters, nodeTimeoutMs, killed, source, says, runs } = record;
  const what = { idle: 'idle', kill: 'a master killed', mass: `${killed} masters killed` }[kind];
  return [
    `\n${nodes} nodes, ${masters} masters, node-timeout ${nodeTimeoutMs}, ${what}: ${source}`,
    ...(says === undefined ? [] : [`  ${says}`]),
    ...Object.keys((says === undefined ? runs : simulated)[0] ?? {}).map((name) => {
      const label = (CROWD_FIGURES[name] ?? name).padEnd(36);
      return `  ${label} real ${spanOf(runs, name).padEnd(44)} simulated ${spanOf(simulated, name)}`;
    }),
  ];
}

/** The median, the range, and how many runs had the figure. */
function spanOf(runs: readonly CrowdFigures[], name: string): string {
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
