/**
 * Computes the metrics of an experiment run by comparing its state (`RunSummary`) at the first
 * fault with its state at the end.
 */
import { SECOND_US } from '../../base/timeUnits.ts';
import type { RunMetrics, RunPlan } from '../../protocol/Measuring.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import { lengthUs, outcomeOf } from '../outcome.ts';
import type { ObservedRun } from './ConvergenceWatch.ts';

export function runMetrics(plan: RunPlan, run: ObservedRun): Omit<RunMetrics, 'refusals'> {
  const { first, last } = run;
  const outcome = outcomeOf(last, plan.faultUs);
  const moved = [...last.operators, ...(last.operations ?? [])].findLast(
    ({ transfers }) => transfers.length > 0,
  );
  const increase = (count: (summary: RunSummary) => number): number => count(last) - count(first);
  return {
    endUs: last.nowUs,
    outageUs: lengthUs(outcome.outage),
    isBack: run.isServed,
    replaced: outcome.unnecessaryFailovers.length,
    lost: outcome.lost,
    reason: outcome.lossReason,
    atRisk: outcome.atRisk,
    unwritten: unwrittenOf(plan, run),
    latencyUs: first.clients.latencyP99Us,
    slowestUs: run.slowestUs,
    errors: increase(({ clients }) => clients.errors),
    redirects: increase(({ clients }) => clients.moved + clients.ask),
    movingUs: moved ? (moved.endedAtUs < 0 ? last.nowUs : moved.endedAtUs) - moved.startedAtUs : 0,
    okBefore: first.clients.ok,
    ackedBefore: first.ledger.acked,
  };
}

/**
 * Estimates the shortfall in acknowledged writes, compared with the workload's normal rate. The
 * workload chooses between reads and writes at random, so the estimate is clamped to a range
 * derived from the numbers of failed writes and missing commands.
 */
function unwrittenOf({ setup }: RunPlan, { first, last }: ObservedRun): number {
  const { ratePerSecond, readPercent, clients, pipeline } = setup.workload;
  const failed = last.clients.failedWrites - first.clients.failedWrites;
  const rate = clients === 0 ? 0 : ratePerSecond || first.clients.okPerSecond;
  const due = (rate * (last.nowUs - first.nowUs)) / SECOND_US;
  const missing = due - (last.clients.ok - first.clients.ok);
  // Up to `clients * pipeline` commands may be in flight or about to be sent, so they do not count
  // as missing.
  if (missing <= clients * pipeline) return failed;
  const share = 1 - readPercent / 100;
  const counted = due * share - (last.ledger.acked - first.ledger.acked);
  const least = Math.max(failed, missing * share);
  const most = failed + (missing - failed) * share;
  return Math.round(Math.max(least, Math.min(most, counted)));
}
