/** Measures the harm of a run, between its state at the first fault and its state at the end. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { lengthUs } from '../../../model/protocol/failover/outages.ts';
import type { Harm } from '../../../model/protocol/Harm.ts';
import type { WorkloadSetup } from '../../../model/protocol/RunSetup.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { TimedInput, WorldInput } from '../../../model/protocol/WorldInput.ts';
import { isAnswered, isFullyServed, isNeverServed, outcomeOf } from '../outcome.ts';
import type { Rejection } from '../RejectionLog.ts';

export interface ObservedRun {
  readonly first: RunSummary;
  readonly last: RunSummary;
  /** Whether a stopping rule found the run at rest, before its time limit. */
  readonly hasSettled?: boolean;
  /** The workload of the whole observation. Without it, blocked writes are not estimated. */
  readonly workload?: WorkloadSetup;
  /** The inputs since `first`, and those among them that had no effect. */
  readonly inputs?: readonly TimedInput[];
  readonly rejections?: readonly Rejection[];
}

/** A loss is growing if one of its writes was acknowledged this recently. */
const GROWING_US = 3 * SECOND_US;

/** A supervisor or an earlier recovery can make these inputs unnecessary. */
const REPAIRS: ReadonlySet<WorldInput['type']> = new Set([
  'node.restart',
  'node.resume',
  'host.powerOn',
  'link.heal',
] as const);

export function measureHarm(run: ObservedRun): Harm {
  const { first, last, hasSettled = false } = run;
  // An outage that ended at the very start belongs to the time before it.
  const { outage, lost, atRisk, lossReason, unnecessaryFailovers } = outcomeOf(
    last,
    first.nowUs + 1,
  );
  const { errorsPerSecond, traffic } = last.clients;
  const isFailing = !isAnswered(errorsPerSecond, traffic) || !isFullyServed(last.availability);
  const isLossGrowing = last.unsafeGroups.some(
    ({ roleEnd, lastMs }) => roleEnd === null && lastMs * 1_000 > last.nowUs - GROWING_US,
  );
  return {
    outageUs: lengthUs(outage),
    isFailing,
    isNeverServed: isNeverServed(last),
    lost,
    atRisk,
    lossReason,
    isLossGrowing,
    unnecessaryFailovers: unnecessaryFailovers.length,
    failedOrBlocked: countFailedOrBlocked(run),
    evictedKeys: last.load.evictedKeys - first.load.evictedKeys,
    ...readRejections(run),
    isStable: hasSettled && !isFailing && !isLossGrowing && atRisk === 0,
  };
}

/** A command that is the first input is the fault itself. */
function readRejections({
  first,
  inputs = [],
  rejections = [],
}: ObservedRun): Pick<Harm, 'missedFaultsUs' | 'rejectedCommands'> {
  const rejected = rejections
    .flatMap(({ input }) => inputs[input] ?? [])
    .filter(({ input }) => !REPAIRS.has(input.type));
  const faults = rejected.filter(
    (one) => one.input.type !== 'console.command' || one === inputs[0],
  );
  return {
    missedFaultsUs: faults.map(({ atUs }) => atUs - first.nowUs),
    rejectedCommands: rejected.length - faults.length,
  };
}

/**
 * Estimates the shortfall in acknowledged writes, compared with the workload's normal rate. The
 * workload chooses between reads and writes at random, so the estimate is clamped to a range
 * derived from the numbers of failed writes and missing commands.
 */
function countFailedOrBlocked({ first, last, workload }: ObservedRun): number {
  const failed = last.clients.failedWrites - first.clients.failedWrites;
  // Open-loop traffic sends every write, so none is blocked.
  if (workload === undefined || last.clients.traffic !== undefined) return failed;
  const { ratePerSecond, readPercent, pipeline, instances = 1 } = workload;
  const clients = workload.clients * instances;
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

/** A write at risk counts like a lost one, so that a change cannot help by only postponing a loss. */
export function countUnsafe({ lost, atRisk }: Pick<Harm, 'lost' | 'atRisk'>): number {
  return lost + atRisk;
}

/** The longest outage, or Infinity if the clients are not served at the end. */
export function finalOutageUs({ outageUs, isFailing, isNeverServed }: Harm): number {
  return isFailing || isNeverServed ? Infinity : outageUs;
}
