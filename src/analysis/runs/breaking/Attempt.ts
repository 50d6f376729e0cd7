/** The faults that the search injects in one run. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { ProgramStep, StepFaultKind } from '../../../model/protocol/ProgramSteps.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import type { TrialResult } from '../../../model/protocol/Trial.ts';
import type { TimedInput } from '../../../model/protocol/WorldInput.ts';
import type { FaultSequence } from '../experiments/searchFaults.ts';

export interface FaultAtStep {
  readonly kind: StepFaultKind | 'disconnect' | 'killWithLag';
  readonly step: ProgramStep;
  /** How long the fault lasts, if it is of a kind that lasts. */
  readonly seconds: number;
}

export type InjectedFault = { readonly inputs: readonly TimedInput[] } & (
  | FaultAtStep
  | { readonly kind: 'deployment'; readonly row: FaultSequence }
  | { readonly kind: 'migration'; readonly target: string }
);

/**
 * How long requests continue after the faults. With `brief`, no later request repairs the damage before
 * `finalCheck`, and `long` outlasts a window or a timer of 60 s. With `idle`, the workers then get
 * the long time to catch up, in which they may repeat a job.
 */
export const WATCH_US = {
  brief: 10_000,
  idle: 10_000,
  usual: 10 * SECOND_US,
  long: 70 * SECOND_US,
} as const;

export interface Attempt {
  readonly faults: readonly InjectedFault[];
  readonly watch: keyof typeof WATCH_US;
}

/** An attempt with the result of its run. */
export type AttemptRun = Attempt & TrialResult;

/** What the faults depend on, apart from the program's steps. */
export interface SearchTarget {
  readonly setup: RunSetup;
  /** The deployment's faults begin at this time, and last `faultS`. */
  readonly settledUs: number;
  readonly faultS: number;
}
