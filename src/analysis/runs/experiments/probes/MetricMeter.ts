import type { RunPlan } from '../../../../model/protocol/Measuring.ts';
import type { TimedInput } from '../../../../model/protocol/WorldInput.ts';
import type { Sandbox } from '../../Sandbox.ts';

/** Values by the name of their metric. NaN means that the run has no value. */
export type Readings = Readonly<Record<string, number>>;

export interface ProbedRun {
  /** The run, at the start of the measured time. */
  readonly sandbox: Sandbox;
  readonly plan: RunPlan;
  readonly script: readonly TimedInput[];
}

/** Measures one metric of a run, or several related ones. It never changes the run. */
export interface MetricMeter {
  /** Is called after every simulated second of the measured time, and at its end. */
  readonly sample?: () => void;
  /** Is called once, at the end of the measured time. */
  readonly endWindow?: () => Readings;
  /** Is called once, when the run has ended. */
  readonly endRun?: () => Readings;
}
