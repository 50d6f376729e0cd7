/** What a search has found, and what it has covered. */
import type { UnappliedSetting } from '../../../model/protocol/Application.ts';
import type { ClientClass } from '../../../model/protocol/ProgramSteps.ts';
import type { AttemptRun } from './Attempt.ts';
import type { SearchRuns, ViolationSearch } from './searchViolation.ts';

const PRECEDENCE = ['broken', 'error', 'temporary', 'unknown'] as const;

export interface SearchCoverage {
  /** The distinct steps that succeeded in any run, and how many of them got a fault. */
  readonly steps: number;
  readonly stepsWithFault: number;
  readonly linesNotRun: readonly number[];
}

/** Returns the run that decides the result, unless nothing was found. */
export function findDecidingTrial({ trials }: SearchRuns): AttemptRun | undefined {
  return PRECEDENCE.flatMap((wanted) => trials.filter(({ outcome }) => outcome === wanted))[0];
}

/** Returns the run that decides the result of resending, unless nothing was found or no command was resent. */
export function findResendTrial({ resends }: ViolationSearch): AttemptRun | undefined {
  return resends === null ? undefined : findDecidingTrial(resends);
}

export function findResender({ faults: [fault] }: AttemptRun): ClientClass {
  return (fault !== undefined && 'step' in fault && fault.step.resender) || 'Redis';
}

/** Lists the options and listeners that had no effect in any run. */
export function listUnapplied({ trials }: ViolationSearch): readonly UnappliedSetting[] {
  return trials.flatMap(({ application }) => application.unapplied);
}

export function measureCoverage({ trials, resends }: ViolationSearch): SearchCoverage {
  const faults = trials.flatMap((trial) => (trial.outcome === 'skipped' ? [] : trial.faults));
  const tried = faults.flatMap((fault) => ('step' in fault ? fault.step.signature : []));
  const seen = trials.flatMap(({ steps }) =>
    steps.flatMap((step) => (step.isError ? [] : step.signature)),
  );
  return {
    steps: new Set([...seen, ...tried]).size,
    stepsWithFault: new Set(tried).size,
    linesNotRun:
      trials[0]?.linesNotRun.filter((line) =>
        [...trials, ...(resends?.trials ?? [])].every((one) => one.linesNotRun.includes(line)),
      ) ?? [],
  };
}
