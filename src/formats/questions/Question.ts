/**
 * A question that many runs answer: every choice meets every case, once for each seed. Choices and cases are written in
 * people's words (`readSettings.ts`, `readFaults.ts`), so that the page, a link and a file hold the same.
 */
import type { RunSetup } from '../../protocol/RunSetup.ts';
import type { MetricName } from './metrics.ts';

export interface Question {
  /** The deployment; its own seed does not matter. */
  readonly setup: RunSetup;
  /** Settings that all runs have over it: `sites 2; cluster-node-timeout 5000`. */
  readonly given: string;
  /** What is decided: the settings of each choice; empty = the deployment as it is. */
  readonly choices: readonly string[];
  readonly cases: readonly Case[];
  /** Seeds from `firstSeed` on. */
  readonly seeds: number;
  readonly firstSeed: number;
  readonly must: readonly Requirement[];
  /** The search for the worst tries so many faults in a row, 1 to 3; 0 = there is no search. */
  readonly worst: number;
}

/** What happens. */
export interface Case {
  /** Empty = it is called by its faults. */
  readonly name: string;
  /** `0 kill A`, `30 restart A`: seconds from a moment that each seed draws. */
  readonly faults: readonly string[];
  /** The figures that it is there for, the main one first. */
  readonly figures: readonly MetricName[];
}

/** What must hold: "writes back within 10 s in 95 of 100". */
export interface Requirement {
  readonly figure: MetricName;
  readonly atMost: number;
  /** In so many of 100 runs, 1 to 100. */
  readonly percent: number;
  /** Its place among the cases; null = in each of them. */
  readonly case: number | null;
}

export const CHOICES_MAX = 12;
export const CASES_MAX = 12;
export const DEMANDS_MAX = 12;
export const FAULTS_MAX = 500;
export const SEEDS_MAX = 10_000;
/** Seeds are 32 bits: the last of a question still is one. */
export const SEED_MAX = 2 ** 32 - 1 - SEEDS_MAX;
/** All choices, cases and seeds together. */
export const RUNS_MAX = 100_000;
/** A line of faults, or the settings of a choice. */
export const LINE_CHARS_MAX = 4_000;
export const NAME_CHARS_MAX = 80;

export function runCount({ choices, cases, seeds }: Question): number {
  return choices.length * cases.length * seeds;
}
