/**
 * Recorded runs of a real redis-server 7.0.15 compared with simulated runs, as saved by `npm run
 * fidelity -- --write`.
 */

/**
 * The result of comparing one metric between real and simulated runs. `tools/fidelity/judge.ts`
 * computes it for the UI and the command line.
 *
 * - `differs`: the medians are further apart than the tolerance allows.
 * - `uncertain`: the difference exceeds the tolerance, but by no more than the recording's sampling
 *   error.
 * - `tooFewRecordings`: there are too few recorded runs to detect any difference, so the metric
 *   does not count as agreeing either.
 * - `notJudged`: the metric depends on the host on which the real runs were recorded, or either the
 *   real or the simulated runs have no value for it.
 */
export type Agreement = 'differs' | 'uncertain' | 'tooFewRecordings' | 'agrees' | 'notJudged';

/** A metric measured in each run of an experiment. Its values are in ascending order. */
export interface ComparedMetric {
  /** The metric's name in the recordings, such as `pfail_first`. */
  readonly name: string;
  readonly agreement: Agreement;
  /**
   * The simulated median minus the recorded median (for rates, the difference of the means), and
   * the allowed difference in either direction.
   */
  readonly difference: number;
  readonly allowed: number;
  readonly recorded: readonly number[];
  /** Values from real runs during which the host stalled. They are displayed but not counted. */
  readonly stalled: readonly number[];
  readonly simulated: readonly number[];
}

export interface ComparedExperiment {
  /** The experiment's file name in test/fidelity/recorded, without `.json`. */
  readonly file: string;
  /**
   * The name used by `npm run fidelity -- --scenario`. The `messages` scenario is recorded but not
   * simulated.
   */
  readonly scenario: string;
  /** The settings that distinguish this experiment from others of the same scenario. */
  readonly settings: Readonly<Record<string, string | number | boolean>>;
  /** Number of recorded runs, including stalled ones. */
  readonly recordedRuns: number;
  readonly figures: readonly ComparedMetric[];
}
