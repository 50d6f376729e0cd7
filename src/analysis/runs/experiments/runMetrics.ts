/**
 * Computes the metrics that an experiment reports besides a run's harm, from the run's state at the
 * first fault and at the end.
 */
import type { ApplicationSummary } from '../../../model/protocol/Application.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type {
  ApplicationMetrics,
  RunMetrics,
  RunPlan,
  TrafficMetrics,
} from '../../../model/protocol/Measuring.ts';
import type { Harm } from '../../../model/protocol/Harm.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { Finished } from '../breaking/finishApplication.ts';
import { outcomeOf } from '../outcome.ts';
import type { ObservedRun } from '../trial/measureHarm.ts';
import { outageParts } from './outageParts.ts';
import type { TrafficSecond } from '../../../model/protocol/ClientsSummary.ts';
import { countFailures, percentOf } from '../../../model/protocol/metrics/requestShares.ts';

export function runMetrics(
  plan: RunPlan,
  run: ObservedRun,
  finished?: Finished,
): Omit<RunMetrics, keyof Harm | 'slowestUs' | 'refusals' | 'probed'> {
  const { first, last } = run;
  const moved = [...last.operators, ...(last.operations ?? [])].findLast(
    ({ transfers }) => transfers.length > 0,
  );
  const increase = (count: (summary: RunSummary) => number): number => count(last) - count(first);
  return {
    endUs: last.nowUs,
    outagePartsUs: outageParts(outcomeOf(last, plan.faultUs).outage, last.episodes),
    latencyUs: first.clients.latencyP99Us,
    errors: increase(({ clients }) => clients.errors),
    redirects: increase(({ clients }) => clients.moved + clients.ask),
    movingUs: moved ? (moved.endedAtUs < 0 ? last.nowUs : moved.endedAtUs) - moved.startedAtUs : 0,
    ...(last.clients.trafficTotals && { traffic: trafficMetrics(plan, run) }),
    ...(last.application && {
      application: applicationMetrics(first.application, last.application, finished),
    }),
    // The commands that an application sends to a replica or to one node are not in `clients.ok`.
    okBefore: first.clients.ok || (first.application?.succeeded ?? 0),
    ackedBefore: first.ledger.acked,
  };
}

function applicationMetrics(
  first: ApplicationSummary | undefined,
  last: ApplicationSummary,
  finished: Finished | undefined,
): ApplicationMetrics {
  const { verdict, phase, error, checked, violationCount, violations } =
    finished?.application ?? last;
  return {
    verdict,
    phase,
    error,
    checked,
    violationCount,
    message: violations[0]?.message ?? null,
    failedRequests: Math.max(0, last.failed - (first?.failed ?? 0)),
    ...(finished && { finishInputs: finished.inputs }),
  };
}

function trafficMetrics({ setup }: RunPlan, { first, last }: ObservedRun): TrafficMetrics {
  const increase = (count: (totals: TrafficSecond) => number): number => {
    const [from = 0, to = 0] = [first, last].map(
      ({ clients }) => clients.trafficTotals && count(clients.trafficTotals),
    );
    return to - from;
  };
  const offered = increase((totals) => totals.offered);
  const served = increase((totals) => totals.served);
  const hits = increase((totals) => totals.hits);
  const misses = increase((totals) => totals.misses);
  // A slight overload takes long to cause a timeout, so the growth of the queues counts as well.
  const inFlight = last.clients.clients * setup.workload.pipeline * last.nodes.length;
  const unserved = Math.max(increase(countFailures), offered - served - inFlight);
  return {
    servedPerSecond: Math.round((served * SECOND_US) / (last.nowUs - first.nowUs)),
    unservedPercent: percentOf(unserved, served + unserved) ?? 100,
    hitRatePercent: percentOf(hits, hits + misses) ?? 0,
    missRatePercent: percentOf(misses, hits + misses) ?? 100,
    evictedKeys: last.load.evictedKeys - first.load.evictedKeys,
    staleReads: last.load.staleReads - first.load.staleReads,
  };
}
