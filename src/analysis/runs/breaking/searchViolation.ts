/**
 * Searches for faults that break an application's rule: no fault, then one, and then a second one at the steps
 * that the first revealed. Resent commands follow as a separate result. Results count in the planned order, so they do not depend on the number of workers.
 */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { ApplicationSummary } from '../../../model/protocol/Application.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import type { PairedRun } from '../../../model/protocol/RunPair.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import type { TrialPlan, TrialResult } from '../../../model/protocol/Trial.ts';
import type { TimedInput } from '../../../model/protocol/WorldInput.ts';
import { detectionMsOf, planRuns } from '../experiments/planRuns.ts';
import { runJobs, STOPPED, type TrialWorkers } from '../experiments/Workers.ts';
import { WATCH_US, type Attempt, type SearchTarget, type AttemptRun } from './Attempt.ts';
import { LONG_CATCH_UP_MS } from './finishApplication.ts';
import { listFirstAttempts, listResends, listSecondAttempts } from './listAttempts.ts';

export const SEARCH_RUNS_MAX = 200;
/** This many of the runs are reserved for the steps that earlier runs reveal. */
const SECOND_RUNS_MAX = 40;
/** The runs with a resent command are additional. */
export const RESEND_RUNS_MAX = 40;
const NO_RUNS: SearchRuns = { trials: [], planned: 0, omitted: 0 };
/** A fault lasts this long beyond the failure detection time, which allows a failover and work after it. */
const FAULT_S = 8;
/** The program has run for 10 s by this time. */
const WARM_US = 13 * SECOND_US;

export interface SearchRuns {
  /** The finished runs in order. Only the last can be `broken`. */
  readonly trials: readonly AttemptRun[];
  readonly planned: number;
  /** The number of runs that the bound has left out. */
  readonly omitted: number;
}

export interface ViolationSearch extends SearchTarget, SearchRuns {
  readonly failure: RequestError | null;
  /** The runs in which a client resends a command. Null until they begin, and if another run broke the rule. */
  readonly resends: SearchRuns | null;
}

interface SearchOptions {
  readonly onProgress?: (search: ViolationSearch) => void;
  readonly skipsFaults?: boolean;
}

/** @param base a run with an application, whose inputs precede all faults */
export async function searchViolation(
  base: PairedRun,
  workers: TrialWorkers,
  options: SearchOptions = {},
): Promise<ViolationSearch> {
  const { setup } = base;
  // The search counts a replication delay as a fault.
  const before = base.inputs.filter(({ input }) => input.type !== 'replication.delay');
  let search = createSearch(setup, before);
  const play = async (
    attempts: readonly Attempt[],
    runsMax: number,
    areResends = false,
  ): Promise<boolean> => {
    const { trials, planned, omitted } = areResends ? NO_RUNS : search;
    const jobs = listJobs(attempts.slice(0, runsMax), planned);
    const answered = new Map<number, AttemptRun>();
    let runs: SearchRuns = {
      trials,
      planned: planned + jobs.length,
      omitted: omitted + attempts.length - jobs.length,
    };
    const publish = (): void => {
      runs = withTrials(runs, answered);
      search = { ...search, ...(areResends ? { resends: runs } : runs) };
      options.onProgress?.(search);
    };
    publish();
    const failure = await runJobs(workers, jobs, async ({ attempt, at }) => {
      const answer = await workers.playTrial(planTrial(search, before, attempt));
      if (!answer.ok) return answer.error;
      answered.set(at, toTrial(attempt, answer.value));
      publish();
      return answer.value.outcome === 'broken' ? STOPPED : null;
    });
    if (!isBroken(runs)) search = { ...search, failure };
    return failure === null;
  };
  await play([{ faults: [], watch: 'usual' }], 1);
  const [first] = search.trials;
  if (
    first === undefined ||
    first.isAbandoned ||
    isBroken(search) ||
    !canBeSearched(first.application) ||
    options.skipsFaults
  )
    return search;
  // Pausing the only instance would leave no request to conflict with. Without `start`, instances have no state.
  if (!first.application.hasStart && (setup.workload.instances ?? 1) === 1) {
    const workload = { ...setup.workload, instances: 2 };
    return searchViolation({ ...base, setup: { ...setup, workload } }, workers, options);
  }
  if (await play(listFirstAttempts(search, first), SEARCH_RUNS_MAX - SECOND_RUNS_MAX - 1))
    await play(listSecondAttempts(search, search.trials), SECOND_RUNS_MAX);
  if (search.failure === null && !isBroken(search))
    await play(listResends(first, search.trials), RESEND_RUNS_MAX, true);
  return search;
}

/** Single faults come first. Each job has its position among all runs. */
function listJobs(
  attempts: readonly Attempt[],
  firstAt: number,
): readonly { readonly attempt: Attempt; readonly at: number }[] {
  return attempts
    .toSorted((a, b) => Number(a.faults.length > 1) - Number(b.faults.length > 1))
    .map((attempt, at) => ({ attempt, at: firstAt + at }));
}

function createSearch(setup: RunSetup, before: readonly TimedInput[]): ViolationSearch {
  const { faultUs } = planRuns({ setup, isFilled: false }, [], setup.seed);
  const settledUs = Math.max(faultUs, WARM_US) + (before.at(-1)?.atUs ?? 0);
  const faultS = FAULT_S + Math.ceil((detectionMsOf(setup) * 1.5) / 1_000);
  return { setup, settledUs, faultS, ...NO_RUNS, failure: null, resends: null };
}

/** A run whose requests the search ended before their first record says nothing about the program. */
function toTrial(attempt: Attempt, result: TrialResult): AttemptRun {
  const isTooShort =
    WATCH_US[attempt.watch] < WATCH_US.usual &&
    result.outcome === 'unknown' &&
    result.final.verdict === 'nothingChecked';
  return { ...attempt, ...result, ...(isTooShort && { outcome: 'skipped' }) };
}

/** Appends the answered runs that directly follow the last one. */
function withTrials(runs: SearchRuns, answered: ReadonlyMap<number, AttemptRun>): SearchRuns {
  const next = answered.get(runs.trials.length);
  return next && !isBroken(runs)
    ? withTrials({ ...runs, trials: [...runs.trials, next] }, answered)
    : runs;
}

function isBroken({ trials }: SearchRuns): boolean {
  return trials.at(-1)?.outcome === 'broken';
}

/** Faults say nothing about a program that has no rule, or that fails even without them. */
function canBeSearched({ verdict, phase, finish }: ApplicationSummary): boolean {
  return (
    verdict !== 'failed' &&
    verdict !== 'noCheck' &&
    phase !== 'setup' &&
    finish?.unknown !== 'requestsRunning'
  );
}

function planTrial(
  { setup, settledUs, trials: [first] }: ViolationSearch,
  before: readonly TimedInput[],
  { faults, watch }: Attempt,
): TrialPlan {
  const inputs = [...before, ...faults.flatMap((one) => one.inputs)].toSorted(
    (a, b) => a.atUs - b.atUs,
  );
  const fromUs = faults.at(-1)?.inputs[0]?.atUs ?? 0;
  const untilUs = Math.max(inputs.at(-1)?.atUs ?? 0, settledUs) + WATCH_US[watch];
  if (watch === 'idle')
    inputs.push({
      atUs: untilUs,
      input: { type: 'application.finish', catchUpMs: LONG_CATCH_UP_MS },
    });
  // A program that stops recording by itself, such as a sale that is sold out, gives nothing to wait for.
  const { hasFinalCheck = false, lastCheckedUs = 0 } = first?.application ?? {};
  const awaitsRecords =
    !hasFinalCheck &&
    watch !== 'idle' &&
    lastCheckedUs > Math.max(fromUs, settledUs) + WATCH_US.usual / 2;
  return { setup, inputs, fromUs, untilUs, settledUs, awaitsRecords };
}
