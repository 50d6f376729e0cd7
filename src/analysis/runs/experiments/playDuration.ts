/** Plays the measured period of a run that has a duration, and repairs the faults that remain after it. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { longestOutage } from '../../../model/protocol/failover/outages.ts';
import type { MeasuredWindow, Period, RunMetrics } from '../../../model/protocol/Measuring.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { TimedInput } from '../../../model/protocol/WorldInput.ts';
import type { Computation } from '../Sandbox.ts';
import type { ConvergenceWatch } from '../trial/ConvergenceWatch.ts';
import { measureHarm } from '../trial/measureHarm.ts';
import { mergePeriods } from './mergePeriods.ts';
import type { ProbedRun } from './probes/MetricMeter.ts';
import type { RunProbe } from './probes/startProbe.ts';
import { repairEverything } from './repairEverything.ts';
import { runMetrics } from './runMetrics.ts';

export interface TimedRun extends ProbedRun {
  readonly first: RunSummary;
  readonly watch: ConvergenceWatch;
  readonly probe: RunProbe;
  /** Receives the finished share of the period. */
  readonly onProgress: (share: number) => void;
}

export interface PlayedDuration {
  /** The counts and rates, which cover only the period. Recovery and losses are judged later. */
  readonly metrics: Partial<RunMetrics>;
  readonly period: Period;
  readonly repairs: readonly TimedInput[];
}

/** The progress is reported after this many events, which take about 0.1 s. */
const PROGRESS_EVENTS = 100_000;
/** A run's timeline has no room for more outages. */
const OUTAGES_MAX = 200;

export function* playDuration(run: TimedRun, durationUs: number): Computation<PlayedDuration> {
  const { sandbox, plan, script, first, watch, probe } = run;
  const endUs = plan.faultUs + durationUs;
  let reportedEvents = sandbox.eventCount;
  while (sandbox.nowUs < endUs) {
    const secondUs = (Math.floor(sandbox.nowUs / SECOND_US) + 1) * SECOND_US;
    yield* sandbox.runTo(Math.min(endUs, secondUs));
    watch.noteLatency();
    probe.sample();
    if (sandbox.eventCount < reportedEvents + PROGRESS_EVENTS) continue;
    reportedEvents = sandbox.eventCount;
    run.onProgress((sandbox.nowUs - plan.faultUs) / durationUs);
  }
  probe.endWindow();
  const observed = { first, last: sandbox.summarize(), workload: plan.setup.workload };
  const { errors, redirects, traffic } = runMetrics(plan, observed);
  const { failedOrBlocked, evictedKeys } = measureHarm(observed);
  const counts = { errors, redirects, failedOrBlocked, evictedKeys, slowestUs: watch.slowestUs };
  return {
    metrics: { ...counts, ...(traffic && { traffic }) },
    period: [plan.faultUs, endUs],
    repairs: repairEverything(sandbox, plan, script, observed.last),
  };
}

/** @param last the summary of the run once it has settled */
export function windowOf({ period, repairs }: PlayedDuration, last: RunSummary): MeasuredWindow {
  const [startUs, endUs] = period;
  const during = last.availability.outages.filter(
    (one) => one.toUs > startUs && one.fromUs < endUs,
  );
  const outages = mergePeriods(
    during.map(({ fromUs, toUs }) => [Math.max(startUs, fromUs), Math.min(endUs, toUs)]),
  )
    .toSorted((a, b) => b[1] - b[0] - (a[1] - a[0]))
    .slice(0, OUTAGES_MAX)
    .toSorted((a, b) => a[0] - b[0]);
  return { period, outages, longestOutageAtUs: longestOutage(during)?.fromUs ?? null, repairs };
}
