/** The figures of a measured run, read from the summaries and the trace that the page shows of an open one. */
import type { RunMetrics, RunPlan } from '../../protocol/Measuring.ts';
import type { FailoverAnatomy, RunSummary } from '../../protocol/Summary.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import type { WriteLossReason } from '../../protocol/Writes.ts';
import type { WatchedRun } from './ConvergenceWatch.ts';

const SECOND_US = 1_000_000;
/** Clients notice a master that has stopped within this time, or it was not that which they noticed. */
const NOTICED_US = 5 * SECOND_US;
/** Faults that end a process. */
const ENDINGS: ReadonlySet<string> = new Set([
  'fault.kill',
  'fault.powerCut',
  'fault.restart',
  'node.exited',
  'node.crashed',
]);

export function runMetrics(
  plan: RunPlan,
  course: WatchedRun,
  trace: readonly TraceEvent[],
): Omit<RunMetrics, 'refusal'> {
  const { first, last, isServed } = course;
  const since = trace.filter(({ atUs }) => atUs >= plan.faultUs);
  const won = last.failovers.filter(({ wonAtUs }) => wonAtUs >= plan.faultUs);
  const openUs = longestOpenUs(since, last.nowUs);
  const isBack = isServed && openUs < SECOND_US;
  const moved = last.operators.findLast(({ transfers }) => transfers.length > 0);
  const more = (count: (summary: RunSummary) => number): number => count(last) - count(first);
  return {
    endUs: last.nowUs,
    outageUs: Math.max(
      course.silentUs,
      openUs,
      ...won.map(failoverUs),
      longestOutageUs(since, last),
    ),
    isBack,
    replaced: won.filter((failover) => wasRunning(failover, since)).length,
    lost: more(({ ledger }) => ledger.lost),
    reason: mainReason(last),
    atRisk: last.ledger.atRisk,
    unwritten: unwrittenOf(plan, course),
    latencyUs: first.clients.latencyP99Us,
    slowestUs: course.slowestUs,
    errors: more(({ clients }) => clients.errors),
    redirects: more(({ clients }) => clients.moved + clients.ask),
    movingUs: moved ? (moved.endedAtUs < 0 ? last.nowUs : moved.endedAtUs) - moved.startedAtUs : 0,
  };
}

/** As the page tells it of a failover: from the fault to the first write that is acknowledged again. */
function failoverUs({ faultAtUs, wonAtUs, writeOkAtUs }: FailoverAnatomy): number {
  return (writeOkAtUs < 0 ? wonAtUs : writeOkAtUs) - faultAtUs;
}

/** Of those that have ended. One begins with its first error, or with the fault of the master behind that. */
function longestOutageUs(trace: readonly TraceEvent[], { failovers }: RunSummary): number {
  let longestUs = 0;
  for (const { kind, atUs, facts } of trace) {
    if (kind !== 'client.recovered') continue;
    const failingUs = Number(facts['outageMs']) * 1_000;
    const behindUs =
      atUs - (failovers.findLast((one) => one.writeOkAtUs === atUs)?.faultAtUs ?? atUs);
    const isBehind = behindUs > failingUs - 1_000 && behindUs < failingUs + NOTICED_US;
    longestUs = Math.max(longestUs, isBehind ? behindUs : failingUs);
  }
  return longestUs;
}

/** Of the outages that still last. */
function longestOpenUs(trace: readonly TraceEvent[], nowUs: number): number {
  const sinceUs = new Map<unknown, number>();
  for (const { kind, atUs, facts } of trace) {
    if (kind === 'client.failing') sinceUs.set(facts['shard'], atUs);
    if (kind === 'client.recovered') sinceUs.delete(facts['shard']);
  }
  return nowUs - Math.min(nowUs, ...sinceUs.values());
}

function wasRunning({ master, wonAtUs }: FailoverAnatomy, trace: readonly TraceEvent[]): boolean {
  const ofMaster = trace.filter(({ node, atUs }) => node === master && atUs <= wonAtUs);
  return !ofMaster.some(({ kind }) => ENDINGS.has(kind));
}

function mainReason({ ledger }: RunSummary): WriteLossReason | null {
  const [most] = Object.entries(ledger.lostByReason).toSorted((a, b) => b[1] - a[1]);
  return most === undefined ? null : (most[0] as WriteLossReason);
}

/**
 * Writes that were due at the workload's rate and were not acknowledged. Which commands would have been writes is
 * chance, so the count is kept between what is certain: no fewer than failed, no more than commands are missing.
 */
function unwrittenOf({ setup }: RunPlan, { first, last }: WatchedRun): number {
  const { ratePerSecond, readPercent, clients, pipeline } = setup.workload;
  const failed = last.clients.failedWrites - first.clients.failedWrites;
  const rate = clients === 0 ? 0 : ratePerSecond || first.clients.okPerSecond;
  const due = (rate * (last.nowUs - first.nowUs)) / SECOND_US;
  const missing = due - (last.clients.ok - first.clients.ok);
  // So many may be under way, or about to be.
  if (missing <= clients * pipeline) return failed;
  const share = 1 - readPercent / 100;
  const counted = due * share - (last.ledger.acked - first.ledger.acked);
  const [least, most] = [Math.max(failed, missing * share), failed + (missing - failed) * share];
  return Math.round(Math.max(least, Math.min(most, counted)));
}
