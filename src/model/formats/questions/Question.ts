/**
 * The definition of an experiment. Every configuration (choice) is run against every fault scenario
 * (case), once per seed. Choices and cases are stored as the text that the user typed (see
 * `readSettings.ts` and `readFaults.ts`), so the UI, links and files share one format.
 */
import type { RunSetup } from '../../protocol/RunSetup.ts';
import type { MetricName } from './metrics.ts';

export interface Question {
  /** The deployment. Its seed is ignored. */
  readonly setup: RunSetup;
  /** Settings applied to the deployment in every run: `sites 2; cluster-node-timeout 5000`. */
  readonly settings: string;
  /**
   * The alternatives to compare, each as a settings string. An empty string is the unchanged
   * deployment.
   */
  readonly choices: readonly string[];
  /** The settings whose combined values are the choices. Use `withFactors` and `factorsOf`. */
  readonly factors?: readonly Factor[];
  readonly cases: readonly Case[];
  /** Number of consecutive seeds, starting at `firstSeed`. */
  readonly seeds: number;
  readonly firstSeed: number;
  readonly requirements: readonly Requirement[];
  /**
   * Number of faults per sequence (1 to 3) when the experiment searches for the worst sequence of
   * faults. 0 disables that search.
   */
  readonly worst: number;
}

/** A setting that an experiment varies. */
export interface Factor {
  /** The text that precedes a value, such as `masters` or `S3 in site`. */
  readonly setting: string;
  readonly values: readonly string[];
}

/** A fault scenario. */
export interface Case {
  /** The scenario's label. If it is empty, the scenario is labelled with its faults. */
  readonly name: string;
  /**
   * Timed faults such as `0 kill A` and `30 restart A`. The times are in seconds, relative to a
   * start time that is chosen at random for each seed.
   */
  readonly faults: readonly string[];
  /** The metrics to report for this fault scenario, with the primary metric first. */
  readonly metrics: readonly MetricName[];
}

/** A requirement (SLO), such as "writes resume within 10 s in 95 % of runs". */
export interface Requirement {
  readonly metric: MetricName;
  /** The limits of the metric. At least one is present. */
  readonly atLeast?: number;
  readonly atMost?: number;
  /** Percentage of runs that must meet the limit, from 1 to 100. */
  readonly percent: number;
  /** Index of the fault scenario that the requirement applies to, or null for every scenario. */
  readonly case: number | null;
}

export const CHOICES_MAX = 12;
export const CASES_MAX = 12;
export const REQUIREMENTS_MAX = 12;
/** Maximum number of metrics that one case names. */
export const CASE_METRICS_MAX = 64;
export const PROBED_METRICS_MAX = CASES_MAX * CASE_METRICS_MAX + REQUIREMENTS_MAX;
export const FAULTS_MAX = 500;
export const SEEDS_MAX = 10_000;
/** Maximum value of `firstSeed`, chosen so that an experiment's last seed still fits in 32 bits. */
export const SEED_MAX = 2 ** 32 - 1 - SEEDS_MAX;
/** Maximum number of runs in an experiment (configurations × fault scenarios × seeds). */
export const RUNS_MAX = 100_000;
/** Maximum length of a fault line or of one configuration's settings string. */
export const LINE_CHARS_MAX = 4_000;
export const NAME_CHARS_MAX = 80;

export function runCount({ choices, cases, seeds }: Question): number {
  return choices.length * cases.length * seeds;
}
