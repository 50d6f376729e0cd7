/** The recorded runs of a real redis-server 7.0.15 beside simulated ones, as `npm run fidelity -- --write` keeps them. */

/**
 * The verdict on one metric, as `tools/fidelity/judge.ts` decides it for the page and the command line.
 *
 * - `differs`: the medians are further apart than the bound allows.
 * - `uncertain`: they are too, but by no more than the sampling error of the recording.
 * - `tooFewRecordings`: no difference could count as `differs`, so the metric does not count as agreeing either.
 * - `notJudged`: it measures the recording machine, or one side has no value.
 */
export type Agreement = 'differs' | 'uncertain' | 'tooFewRecordings' | 'agrees' | 'notJudged';

/** One thing that was measured in each run of an experiment; values ascend. */
export interface ComparedFigure {
  /** As the recordings call it: `pfail_first`. */
  readonly name: string;
  readonly agreement: Agreement;
  /** By how much the simulated median is greater (of rates: the mean), and how much either way is allowed. */
  readonly difference: number;
  readonly allowed: number;
  readonly recorded: readonly number[];
  /** Of runs in which the recording machine stalled: they are shown, and do not count. */
  readonly stalled: readonly number[];
  readonly simulated: readonly number[];
}

export interface ComparedExperiment {
  /** Its file in test/fidelity/recorded, without `.json`. */
  readonly file: string;
  /** What happens, as `npm run fidelity -- --scenario` names it; `messages` is only recorded. */
  readonly scenario: string;
  /** The values that tell it from the others of its scenario. */
  readonly settings: Readonly<Record<string, string | number | boolean>>;
  /** Stalled ones included. */
  readonly recordedRuns: number;
  readonly figures: readonly ComparedFigure[];
}
