/** Turns the search for a violation into text, for the page and the command line. */
import type { InjectedFault, AttemptRun } from '../../../analysis/runs/breaking/Attempt.ts';
import {
  findDecidingTrial,
  findResender,
  findResendTrial,
  measureCoverage,
} from '../../../analysis/runs/breaking/findings.ts';
import {
  RESEND_RUNS_MAX,
  SEARCH_RUNS_MAX,
  type ViolationSearch,
} from '../../../analysis/runs/breaking/searchViolation.ts';
import type { T } from '../../i18n/translate.ts';
import type { ProgramStep } from '../../../model/protocol/ProgramSteps.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { nameAt } from '../../../model/protocol/deployment.ts';
import {
  describeProgramError,
  describeVerdict,
  describeViolation,
  describeWithdrawn,
} from '../application/applicationWords.ts';
import { describeSequence } from '../manyRuns/describeQuestion.ts';

export function describeSearchProgress(t: T, search: ViolationSearch | null): string {
  if (search?.resends) {
    const { trials, planned } = search.resends;
    return t('breaking.progressResends', { done: trials.length, planned });
  }
  return search === null || search.planned === 1
    ? t('breaking.first')
    : t('breaking.progress', { done: search.trials.length, planned: search.planned });
}

/** Describes a search that has ended. The lead is empty if nothing was found. */
export function describeSearch(
  t: T,
  search: ViolationSearch,
): readonly [lead: string, text: string] {
  const { setup, trials, planned } = search;
  const trial = findDecidingTrial(search);
  if (trial === undefined || trial.outcome === 'unbroken' || trial.outcome === 'skipped')
    return [
      '',
      t(findResendTrial(search) ? 'breaking.nothingWithoutResends' : 'breaking.nothing', {
        done: trials.filter(({ outcome }) => outcome === 'unbroken').length,
      }),
    ];
  const faults = t('breaking.sentence', { faults: describeFaults(t, setup, trial) });
  return [
    t(`breaking.lead_${trial.outcome}`, { number: trials.indexOf(trial) + 1, planned }),
    trial.outcome === 'broken' ? faults : `${faults} ${describeProblem(t, trial)}`,
  ];
}

/** Describes the runs with a resent command. Both parts are empty if the search has not finished them. */
export function describeResends(
  t: T,
  search: ViolationSearch,
): readonly [lead: string, text: string] {
  const { setup, resends, failure } = search;
  const trial = findResendTrial(search);
  if (resends === null || (failure !== null && trial === undefined)) return ['', ''];
  if (trial === undefined || trial.outcome === 'unbroken' || trial.outcome === 'skipped') {
    const count = resends.trials.filter(({ outcome }) => outcome === 'unbroken').length;
    return ['', count === 0 ? t('breaking.resendNone') : t('breaking.resendNothing', { count })];
  }
  const [violation] = trial.application.violations;
  const isBroken = trial.outcome === 'broken' && violation !== undefined;
  const sentences = [
    t('breaking.sentence', { faults: describeFaults(t, setup, trial) }),
    ...(isBroken ? [t(`breaking.resendFix_${findResender(trial)}`)] : []),
    // The program's message comes last, because it may have no full stop.
    isBroken ? describeViolation(t, violation) : describeProblem(t, trial),
  ];
  return [t(`breaking.resend_${trial.outcome}`), sentences.join(' ')];
}

function describeProblem(t: T, { outcome, application }: AttemptRun): string {
  const {
    error,
    violations: [violation],
    phase,
    verdict,
    finish,
  } = application;
  if (outcome === 'error' && error)
    return [
      ...(error.isUnhandled ? [t('application.unhandled')] : []),
      describeProgramError(t, error),
    ].join(' ');
  if (violation) return describeWithdrawn(t, violation);
  if (phase === 'setup') return t('breaking.inSetup');
  if (phase === 'finishing') return t('breaking.inFinalCheck');
  return verdict === 'unbroken' && !finish?.unknown
    ? t('breaking.silent')
    : describeVerdict(t, application);
}

export function describeCoverage(t: T, search: ViolationSearch): readonly string[] {
  const { steps, stepsWithFault, linesNotRun } = measureCoverage(search);
  const omitted = search.omitted + (search.resends?.omitted ?? 0);
  return [
    t('breaking.coverage', { done: stepsWithFault, total: steps }),
    ...(linesNotRun.length > 0
      ? [t('breaking.linesNotRun', { lines: linesNotRun.join(', ') })]
      : []),
    ...(omitted > 0 ? [t('breaking.omitted', { total: omitted })] : []),
    t('breaking.method', {
      total: SEARCH_RUNS_MAX,
      resends: RESEND_RUNS_MAX,
      seconds: search.faultS,
    }),
  ];
}

export function describeFaults(t: T, setup: RunSetup, { faults: all, watch }: AttemptRun): string {
  const [first = t('breaking.noFault'), second] = all.map((one) => describeFault(t, setup, one));
  const faults = second === undefined ? first : t('breaking.both', { first, second });
  return watch === 'usual' ? faults : t(`breaking.watch_${watch}`, { faults });
}

function describeFault(t: T, { processes }: RunSetup, fault: InjectedFault): string {
  if (fault.kind === 'deployment')
    return t('breaking.fault_deployment', { faults: describeSequence(t, fault.row) });
  if (fault.kind === 'migration') return t('breaking.fault_migration', { node: fault.target });
  const { kind, step, seconds } = fault;
  const node = nameAt(processes, step.node, '');
  return t(`breaking.fault_${kind}`, {
    step: nameStep(t, step),
    number: step.instance + 1,
    node,
    seconds,
  });
}

function nameStep(t: T, { kind, name, line }: ProgramStep): string {
  if (kind === 'message') return t('breaking.message');
  return line === null ? name : t('breaking.step', { name, line });
}
