/**
 * Searches for faults that break an application's rule. It tries no fault first, and stops at the first
 * violation in the order of the sequences, so the result does not depend on the number of workers.
 */
import { must } from '../../base/assert.ts';
import { SECOND_US } from '../../base/timeUnits.ts';
import { readFaults } from '../../formats/faults/readFaults.ts';
import { mayStillBreak } from '../../protocol/Application.ts';
import type { ApplicationMetrics, RunMetrics, RunPlan } from '../../protocol/Measuring.ts';
import type { RequestError } from '../../protocol/messages.ts';
import type { PairedRun } from '../../protocol/RunPair.ts';
import type { TimedInput } from '../../protocol/WorldInput.ts';
import { detectionMsOf, planRuns } from './planRuns.ts';
import { faultsOf, type FaultSequence } from './searchFaults.ts';
import { setupFor, violationFaults } from './violationFaults.ts';
import { runJobs, STOPPED, type Workers } from './Workers.ts';

/** A fault lasts this long beyond the failure detection time, which allows a failover and work after it. */
const FAULT_S = 8;
/** This outlasts the usual TTLs of a lock, 30 and 60 s. */
const LONG_PAUSE_S = 65;
/** A run continues this long after its faults are undone. */
const WATCHED_S = 6;

export interface Trial {
  /** The faults, without those that would have followed a violation. */
  readonly row: FaultSequence;
  readonly run: PairedRun;
  readonly metrics: ApplicationMetrics;
  readonly endUs: number;
  /** Whether every fault took effect, the program had no error, and `check` saw a record from after their end. */
  readonly isConclusive: boolean;
}

export interface ViolationSearch {
  /** The finished trials, in order. */
  readonly trials: readonly Trial[];
  readonly planned: number;
  /** How long each fault lasted. */
  readonly faultS: number;
  /** The trial that ended the search, because the rule was broken or could not be checked. */
  readonly last: Trial | null;
  readonly failure: RequestError | null;
}

/** @param base a run with an application, whose inputs precede all faults */
export async function searchViolation(
  base: PairedRun,
  workers: Workers,
  onProgress: (search: ViolationSearch) => void = () => undefined,
): Promise<ViolationSearch> {
  const faultS = FAULT_S + Math.ceil((detectionMsOf(base.setup) * 1.5) / 1_000);
  const rows: FaultSequence[] = [[]];
  const results: (Trial | undefined)[] = [];
  const state = (failure: RequestError | null): ViolationSearch => {
    const finished = results.filter((trial) => trial !== undefined);
    const last = finished.find(endsSearch) ?? null;
    const trials = last === null ? finished : finished.slice(0, finished.indexOf(last) + 1);
    return { trials, planned: rows.length, faultS, last, failure: last === null ? failure : null };
  };
  const play = async ([at, row]: readonly [
    number,
    FaultSequence,
  ]): Promise<RequestError | null> => {
    const plan = planTrial(base, row, row[0]?.act === 'longPause' ? LONG_PAUSE_S : faultS);
    const answer = await workers.measure(plan);
    if (!answer.ok) return answer.error;
    const trial = readTrial(row, plan, must(answer.value[0], 'the plan has one run'));
    results[at] = trial;
    if (row.length === 0) rows.push(...violationFaults(base.setup, trial.metrics.nodes));
    onProgress(state(null));
    return endsSearch(trial) ? STOPPED : null;
  };
  return state(
    (await play([0, []])) ?? (await runJobs(workers, [...rows.entries()].slice(1), play)),
  );
}

function readTrial(
  row: FaultSequence,
  plan: RunPlan,
  { application, endUs, refusals }: RunMetrics,
): Trial {
  const metrics = must(application, 'the run has an application');
  const { verdict, error, lastCheckedUs } = metrics;
  const timeOf = (second: number): number => plan.faultUs + second * SECOND_US;
  const begun = row.filter(({ second }) => timeOf(second) < endUs);
  const faults =
    begun.length < row.length ? plan.scripts.flat().slice(0, begun.length) : plan.scripts.flat();
  // The opened run keeps its replication delay, so that a corrected program meets it too.
  const kept = faults.filter((one) => one.atUs <= endUs || !isDelay(one));
  const isChecked =
    verdict !== 'nothingChecked' &&
    error === null &&
    lastCheckedUs > (plan.untilUs ?? 0) - WATCHED_S * SECOND_US;
  return {
    row: begun,
    run: { setup: plan.setup, inputs: [...plan.before, ...kept] },
    metrics,
    endUs,
    isConclusive: isChecked && refusals.every(({ input }) => input >= row.length),
  };
}

function endsSearch({ metrics }: Trial): boolean {
  return !mayStillBreak(metrics.verdict);
}

function planTrial(base: PairedRun, row: FaultSequence, faultS: number): RunPlan {
  const setup = setupFor(base.setup, row);
  const lines = readFaults(faultsOf(row, setup, faultS), setup);
  const plan = planRuns({ setup, isFilled: false }, [lines], setup.seed);
  // The search counts a replication delay as a fault.
  const before = base.inputs.filter((one) => !isDelay(one));
  const laterUs = before.at(-1)?.atUs ?? 0;
  const delay = ({ atUs, input }: TimedInput): TimedInput => ({ atUs: atUs + laterUs, input });
  const faultUs = plan.faultUs + laterUs;
  const untilUs = faultUs + ((row.at(-1)?.second ?? 0) + faultS + WATCHED_S) * SECOND_US;
  return {
    ...plan,
    before,
    faultUs,
    scripts: [plan.scripts.flat().map(delay)],
    untilUs,
  };
}

function isDelay({ input }: TimedInput): boolean {
  return input.type === 'replication.delay';
}
