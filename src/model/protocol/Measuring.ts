/** Types for runs that are executed only for measurement, and for their metrics. */
import type { ApplicationSummary } from './Application.ts';
import type { Harm } from './Harm.ts';
import type { RunSetup } from './RunSetup.ts';
import type { TimedInput } from './WorldInput.ts';

/** A set of runs that are identical until `faultUs` and diverge from there. */
export interface RunPlan {
  readonly setup: RunSetup;
  /** Inputs common to all the runs, before `faultUs`. */
  readonly before: readonly TimedInput[];
  readonly faultUs: number;
  /** The failure detection time: the node timeout, or the Sentinels' down-after-milliseconds. */
  readonly noticeUs: number;
  /**
   * The length of the measured period, which begins at `faultUs`. After it, every fault is repaired.
   * Without it, a run is measured until it has settled.
   */
  readonly durationUs?: number;
  /** For each run, its inputs from `faultUs` on. */
  readonly scripts: readonly (readonly TimedInput[])[];
  /** The metrics to measure among those that a run has only on request. */
  readonly metrics?: readonly string[];
}

/** The commands whose numeric fields are metrics: INFO and CLUSTER INFO. */
export type InfoCommand = 'info' | 'clusterInfo';

export interface TrafficMetrics {
  readonly servedPerSecond: number;
  readonly unservedPercent: number;
  readonly hitRatePercent: number;
  readonly missRatePercent: number;
  readonly evictedKeys: number;
  readonly staleReads: number;
}

export interface ApplicationMetrics extends Pick<
  ApplicationSummary,
  'verdict' | 'phase' | 'error' | 'checked' | 'violationCount'
> {
  /** The first violation's message. Violations count from the start of the run. */
  readonly message: string | null;
  readonly failedRequests: number;
  /** The input that finished a program with `start` or `finalCheck`, after the other metrics were taken. */
  readonly finishInputs?: readonly TimedInput[];
}

/** The phases of a failover, and `other` for the part of an outage that no failover explains. */
export const OUTAGE_PARTS = [
  'detection',
  'agreement',
  'election',
  'clientRecovery',
  'other',
] as const;
export type OutagePart = (typeof OUTAGE_PARTS)[number];
export type OutageParts = Readonly<Record<OutagePart, number>>;

export type Period = readonly [fromUs: number, toUs: number];

/** What happened in a run that has a duration. */
export interface MeasuredWindow {
  readonly period: Period;
  /** The longest of the periods in which some shard had an outage, in time order. */
  readonly outages: readonly Period[];
  /** The start of the longest outage of one shard, or null if there was no outage. */
  readonly longestOutageAtUs: number | null;
  /** The inputs that ended the remaining faults after the period. */
  readonly repairs: readonly TimedInput[];
}

/** The harm and the other metrics of one run,from its first fault until it converged. */
export interface RunMetrics extends Harm {
  /** The time at which the run was measured. */
  readonly endUs: number;
  /** The parts of the longest outage. The shard files of release 1.5.0 and earlier lack them. */
  readonly outagePartsUs?: OutageParts;
  /** p99 command latency in the second before the fault, and in the worst second after it. */
  readonly latencyUs: number;
  readonly slowestUs: number;
  readonly errors: number;
  /** Number of MOVED and ASK redirections. */
  readonly redirects: number;
  /** Duration of the last slot migration job, or 0 if there was none. */
  readonly movingUs: number;
  /** Absent if the run had no open-loop traffic. */
  readonly traffic?: TrafficMetrics;
  readonly application?: ApplicationMetrics;
  /**
   * The availability and the metrics that the plan asked for, by name. An unknown value is absent, and an
   * infinite one is null, as in JSON. The shard files of earlier releases lack this field.
   */
  readonly probed?: Readonly<Record<string, number | null>>;
  readonly window?: MeasuredWindow;
  /** The inputs that had no effect, each with its index in the script and the reason in English. */
  readonly refusals: readonly {
    readonly input: number;
    readonly text: string;
    readonly isPartial?: true;
    /** Set if the supervisor was still acting on the input at `endUs`, so the metrics are incomplete. */
    readonly isUnfinished?: true;
  }[];
  /** Number of commands that succeeded before the first fault, and how many of them were writes. */
  readonly okBefore: number;
  readonly ackedBefore: number;
}

/** Maximum number of runs in one plan. */
export const SCRIPTS_MAX = 16;
