/** The functions with which the catalogue's rows read a lesson's run. */
import { SECOND_US } from '../../base/timeUnits.ts';
import type { RunFacts } from '../claims/RunFacts.ts';
import { failoversOf } from '../failover/episodeSources.ts';
import type { ClusterFailover, FailoverPhases } from '../failover/Failover.ts';
import { OPERATION_CONSOLE } from '../Operation.ts';
import type { TraceEvent, TraceKind } from '../Trace.ts';
import { heartbeatRate } from './heartbeatRates.ts';
import type { LessonMetric } from './Metric.ts';

type Reader = LessonMetric['read'];

export function rounded(readExact: Reader, round: (exact: number) => number): Reader {
  return (facts) => {
    const exact = readExact(facts);
    return exact === null ? null : round(exact);
  };
}

export function inSeconds(readUs: Reader): Reader {
  return (facts) => {
    const us = readUs(facts);
    return us === null ? null : us / SECOND_US;
  };
}

/** An operation's own job is left out, because the operation stands for it. */
function consoleJobs({ summary }: RunFacts): RunFacts['summary']['operators'] {
  return summary.operators.filter(({ console }) => console !== OPERATION_CONSOLE);
}

export function countRunningJobs(facts: RunFacts): number {
  const jobs = consoleJobs(facts).filter(({ state }) => state !== 'ended');
  const operations = (facts.summary.operations ?? []).filter(({ endedAtUs }) => endedAtUs < 0);
  return jobs.length + operations.length;
}

export function countSlotsLeft(facts: RunFacts): number | null {
  const job = consoleJobs(facts).findLast(({ transfers }) => transfers.length > 0);
  const operation = facts.summary.operations?.findLast(({ transfers }) => transfers.length > 0);
  const latest =
    operation !== undefined && operation.startedAtUs >= (job?.startedAtUs ?? 0)
      ? { transfers: operation.transfers, done: operation.movedSlots }
      : job;
  if (latest === undefined) return null;
  return latest.transfers.reduce((sum, { first, last }) => sum + last - first + 1, 0) - latest.done;
}

const SIZES: Readonly<Record<string, number>> = {
  '': 1,
  b: 1,
  k: 1_000,
  kb: 1_024,
  m: 1_000_000,
  mb: 1_048_576,
};

/** Parses a size such as `16kb` to bytes, as Redis does. */
export function sizeOf(text: string): number | null {
  const [, digits = '', unit = ''] = /^(\d+)([a-z]*)$/i.exec(text) ?? [];
  const size = SIZES[unit.toLowerCase()];
  return digits === '' || size === undefined ? null : Number(digits) * size;
}

export function factOf(facts: RunFacts, kind: TraceKind, name: string): number | null {
  const value = lastEvent(facts, kind)?.facts[name];
  return typeof value === 'number' ? value : null;
}

export function inUs(ms: number | null): number | null {
  return ms === null ? null : ms * 1_000;
}

const REDIS_TIMEOUT_MS = 15_000;

export function timeoutUs({ setup }: RunFacts): number {
  return Number(setup.config['cluster-node-timeout'] ?? REDIS_TIMEOUT_MS) * 1_000;
}

export function lastFailover({ summary }: RunFacts): FailoverPhases | null {
  return failoversOf(summary).at(-1) ?? null;
}

export function clusterFailover(facts: RunFacts): ClusterFailover | null {
  const failover = lastFailover(facts);
  return failover?.by === 'cluster' ? failover : null;
}

export function heartbeatsPerSecond({ summary: { bus, nowUs } }: RunFacts): number | null {
  return bus === undefined || nowUs === 0 ? null : heartbeatRate(bus, nowUs);
}

export function silenceUs(facts: RunFacts): number | null {
  const failover = clusterFailover(facts);
  if (failover === null || failover.firstPfailAtUs < 0) return null;
  return failover.firstPfailAtUs - failover.faultAtUs;
}

export function lastEvent(
  { events }: RunFacts,
  kind: TraceKind,
  node: number | null = null,
): TraceEvent | undefined {
  return events.findLast((event) => event.kind === kind && (node === null || event.node === node));
}
