/** Orders the runs of the search, so that likely bugs come first. */
import type { Attempt, SearchTarget, AttemptRun } from './Attempt.ts';
import { listDeploymentAttempts } from './deploymentAttempts.ts';
import {
  listResendAttempts,
  listSecondFaults,
  listStepAttempts,
  placeOf,
  type RankedAttempt,
} from './stepAttempts.ts';

/** Further faults at steps wait until the deployment's faults have run, so that the bound omits none of those. */
const EARLY_STEP_RUNS_MAX = 110;

/** @param trial the run without faults */
export function listFirstAttempts(
  target: SearchTarget,
  { steps, application }: AttemptRun,
): readonly Attempt[] {
  const atSteps = byRank(listStepAttempts(target, steps, application));
  const early = byRank([
    ...atSteps.slice(0, EARLY_STEP_RUNS_MAX),
    ...listDeploymentAttempts(target, steps),
    // This run precedes the other long runs, so that none of them is blamed for the mere passing of time.
    { rank: 1.5, faults: [], watch: 'long' },
  ]);
  return [...early, ...atSteps.slice(EARLY_STEP_RUNS_MAX)];
}

/** Adds a fault at each step that the first run did not take. New calls precede new paths to known calls. */
export function listSecondAttempts(
  target: SearchTarget,
  [first, ...others]: readonly AttemptRun[],
): readonly Attempt[] {
  const signatures = new Set(first?.steps.map(({ signature }) => signature));
  const places = first?.steps.map(placeOf) ?? [];
  const attempts: RankedAttempt[] = [];
  for (const { faults, steps, outcome, application } of others.toSorted(
    (a, b) => a.faults.length - b.faults.length,
  )) {
    if (outcome === 'skipped' || application.phase === 'stopped') continue;
    for (const step of steps.filter(
      ({ signature, isError }) => !isError && !signatures.has(signature),
    )) {
      const paths = places.filter((place) => place === placeOf(step)).length;
      signatures.add(step.signature);
      places.push(placeOf(step));
      const added: readonly RankedAttempt[] =
        faults.length === 0
          ? listStepAttempts(target, [step], application)
          : listSecondFaults(step).map((second) => ({
              rank: step.isWrite ? 0 : 2,
              faults: [...faults, second],
              watch: 'usual',
            }));
      attempts.push(...added.map((one) => ({ ...one, rank: one.rank + paths })));
    }
  }
  return byRank(attempts);
}

/** Resends each step that a run without faults took. */
export function listResends(
  { application }: AttemptRun,
  trials: readonly AttemptRun[],
): readonly Attempt[] {
  const steps = trials.flatMap((trial) => (trial.faults.length === 0 ? trial.steps : []));
  const distinct = steps.filter(
    ({ signature }, at) => steps.findIndex((one) => one.signature === signature) === at,
  );
  return listResendAttempts(distinct, application);
}

function byRank(attempts: readonly RankedAttempt[]): readonly RankedAttempt[] {
  return attempts.toSorted((a, b) => a.rank - b.rank);
}
