/** Runs that are played only to be measured, and their figures. */
import type { RunSetup } from './RunSetup.ts';
import type { WriteLossReason } from './Writes.ts';
import type { TimedInput } from './WorldInput.ts';

/** Runs that are the same until `faultUs`, and go their own ways from there. */
export interface RunPlan {
  readonly setup: RunSetup;
  /** Inputs that all of them have, before `faultUs`. */
  readonly before: readonly TimedInput[];
  readonly faultUs: number;
  /** How long a silent node goes unnoticed: the node timeout, or the Sentinels' down-after. */
  readonly noticeUs: number;
  /** One run each: its inputs from `faultUs` on. */
  readonly scripts: readonly (readonly TimedInput[])[];
}

/** What came of one run, from its first fault until it was at rest. */
export interface RunMetrics {
  /** The moment at which it was measured. */
  readonly endUs: number;
  /** The next six are defined in `analysis/outcome.ts`. */
  readonly outageUs: number;
  /** False: clients were still not served at `endUs`, and the outage is longer than `outageUs`. */
  readonly isBack: boolean;
  /** Unnecessary failovers. */
  readonly replaced: number;
  readonly lost: number;
  readonly reason: WriteLossReason | null;
  readonly atRisk: number;
  /** Writes that failed, or that clients never sent because they were waiting. */
  readonly unwritten: number;
  /** The time that 99 in 100 commands kept within: in the second before the fault, and in the worst one after it. */
  readonly latencyUs: number;
  readonly slowestUs: number;
  readonly errors: number;
  /** MOVED and ASK. */
  readonly redirects: number;
  /** How long the last program that moved slots was at work; 0 = there was none. */
  readonly movingUs: number;
  /** The inputs that had no effect, each by its place in the script, with the cause in English. */
  readonly refusals: readonly {
    readonly input: number;
    readonly text: string;
    readonly isPartial?: true;
  }[];
  /** Commands that had succeeded before the first fault, and the writes among them. */
  readonly okBefore: number;
  readonly ackedBefore: number;
}

/** Runs of one plan. */
export const SCRIPTS_MAX = 16;
