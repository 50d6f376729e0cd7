/** A user's JavaScript program that runs against the simulated deployment (docs/applications.md). */
import type { NodeIndex } from './NodeIndex.ts';

export interface ApplicationSetup {
  /** Defines `request`, and optionally `setup` and `check`. Another source restarts the application. */
  readonly source: string;
  /** The mean number of requests that start each second, over all instances. */
  readonly ratePerSecond: number;
}

/** Changing a limit can change a history, so it needs a new engine version. */
export const APPLICATION_LIMITS = {
  sourceChars: 20_000,
  ratePerSecond: 1_000,
  /** Further requests are rejected, and count as failed. */
  concurrentRequests: 500,
  /** Function calls and branches in one request. */
  steps: 1_000_000,
  checkSteps: 20_000_000,
  /** Promise callbacks in one request. */
  jobs: 20_000,
  /** The interpreter's whole memory, of which QuickJS itself takes 6 MB. */
  memoryMb: 32,
  /** Commands, sleeps, database calls, records and log lines in one request. */
  calls: 1_000,
  /** Characters that one request sends and receives. */
  dataChars: 250_000,
  /** Records in one run. */
  records: 20_000,
  /** The estimated size of the outside database, and of the requests that recorded a value. */
  historyMb: 64,
} as const;

/** The limits that stop an application. */
export type ApplicationLimit = Exclude<
  keyof typeof APPLICATION_LIMITS,
  'sourceChars' | 'ratePerSecond' | 'concurrentRequests'
>;

export interface ProgramError {
  /** The English message, which may be the program's own text. */
  readonly text: string;
  /** The 1-based line of the source, if it is known. */
  readonly line: number | null;
  readonly limit?: ApplicationLimit;
}

/**
 * A fact about a step that its reply does not show. With `lostReply`, the node executed a write, but
 * the program got an error. With `paused`, the instance was paused before the program got the result.
 */
export type StepMark = 'lostWrite' | 'writeAtRisk' | 'staleRead' | 'lostReply' | 'paused';

export interface StepReport {
  readonly kind: 'redis' | 'database' | 'sleep' | 'record' | 'log';
  readonly atUs: number;
  readonly line: number | null;
  /** The shortened command or call, without passwords. */
  readonly text: string;
  /** The node that the command last went to, or -1. */
  readonly node: NodeIndex;
  /** The shortened result, or null if there is none. */
  readonly reply: string | null;
  readonly isError: boolean;
  readonly mark: StepMark | null;
}

export interface RequestReport {
  /** Requests count from 1, and `setup` is 0. */
  readonly number: number;
  /** The 0-based instance of the clients. */
  readonly instance: number;
  readonly startUs: number;
  /** The returned text or the error's message, or null while the request runs. */
  readonly outcome: string | null;
  readonly isFailed: boolean;
  readonly steps: readonly StepReport[];
}

/** A fact that connects the requests of a violation. */
export type ViolationCause =
  /** `writer` acknowledged a write of `key`, which `reader` lacked when it ran a later command on that key. */
  | {
      readonly kind: 'lostWrite' | 'missingWrite' | 'staleRead';
      readonly key: string;
      readonly writer: NodeIndex;
      readonly reader: NodeIndex;
    }
  /** `node` executed a write of `key` whose reply did not arrive, and the request sent it again. */
  | { readonly kind: 'lostReply'; readonly key: string; readonly node: NodeIndex }
  /** Another of the requests ran while this one was paused. */
  | { readonly kind: 'paused'; readonly request: number; readonly pausedUs: number }
  /** Two of the requests both read `key` before either had written it. */
  | { readonly kind: 'race'; readonly key: string };

export interface Violation {
  /** The program's own sentence, such as "Ticket 41 was sold twice". */
  readonly message: string;
  /** The start of the first request involved, and the time of the last record involved. */
  readonly fromUs: number;
  readonly atUs: number;
  /** At most eight of the `requestCount` requests involved, in order. */
  readonly requests: readonly RequestReport[];
  readonly requestCount: number;
  /** Null if the requests show no cause. */
  readonly cause: ViolationCause | null;
  /** The line of the step that shows the cause. */
  readonly line: number | null;
}

/**
 * The result of `check` on the records so far. Only `broken` and `unbroken` say anything about the
 * rule. With `nothingChecked`, `check` asked for no name, or for one without records. With `failed`, `check` threw an error, or an
 * error or a limit stopped the application.
 */
export type ApplicationVerdict = 'broken' | 'unbroken' | 'noCheck' | 'nothingChecked' | 'failed';

/** The number of violations, or null if the rule was not checked. */
export function knownViolations(
  result: Pick<ApplicationSummary, 'verdict' | 'violationCount'> | undefined,
): number | null {
  return result?.verdict === 'broken' || result?.verdict === 'unbroken'
    ? result.violationCount
    : null;
}

/** A program may record only when something goes wrong, so a run without records is still open. */
export function mayStillBreak(verdict: ApplicationVerdict | undefined): boolean {
  return verdict === 'unbroken' || verdict === 'nothingChecked';
}

/** A period in which all, some or none of the requests that ended had succeeded. */
export interface RequestPeriod {
  readonly state: 'served' | 'partly' | 'failed';
  readonly fromUs: number;
  readonly toUs: number;
}

export interface ApplicationSummary {
  /** `setup` is repeated until Redis serves it. */
  readonly phase: 'setup' | 'running' | 'stopped';
  /** The error that stopped the application or `check`, or else the latest error that is the program's own. */
  readonly error: ProgramError | null;
  readonly started: number;
  readonly succeeded: number;
  readonly failed: number;
  /** How often `request` returned each of its first eight texts. The text '' counts all other results. */
  readonly outcomes: readonly { readonly text: string; readonly count: number }[];
  readonly instances: readonly {
    readonly succeeded: number;
    readonly failed: number;
    /** The nodes that the instance has sent commands to in the last two seconds. */
    readonly nodes: readonly NodeIndex[];
  }[];
  readonly periods: readonly RequestPeriod[];
  /** The latest requests that have ended, oldest first. */
  readonly recent: readonly RequestReport[];
  readonly verdict: ApplicationVerdict;
  /** The number of records that `check` saw, and the time of the latest. */
  readonly checked: number;
  readonly lastCheckedUs: number;
  readonly violationCount: number;
  /** The first ten violations. */
  readonly violations: readonly Violation[];
}
