/**
 * The workload's throughput and latency during a replica's full sync, on the same time axis as the
 * sync phases.
 */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { FullSyncView } from '../../../model/protocol/replication/StreamView.ts';
import { syncPhases, type SyncPhase } from './syncPhases.ts';
import type { ClientSecond } from '../../../model/protocol/ClientsSummary.ts';

/** Position and width as fractions of the chart, from 0 to 1. */
export interface ChartExtent {
  readonly left: number;
  readonly width: number;
}

export interface CostRow {
  /** One bar per second, scaled so that the tallest has height 1. */
  readonly bars: readonly (ChartExtent & { readonly height: number })[];
  /**
   * The metric's mean over the seconds before the full sync, both as a bar height from 0 to 1 and
   * in the metric's own unit. Null if there is no data from before the sync.
   */
  readonly before: { readonly height: number; readonly value: number } | null;
  /** The metric's worst value in any one second of the full sync. */
  readonly worst: number;
}

export interface FullSyncCost {
  readonly phases: readonly (SyncPhase & ChartExtent)[];
  /** Axis ticks, in whole seconds since the sync was requested. */
  readonly ticks: readonly { readonly left: number; readonly second: number }[];
  /** Replies per second, and p99 latency in µs. Null if there is no data. */
  readonly answers: CostRow | null;
  readonly waits: CostRow | null;
}

/** The length of time that the chart shows before and after the full sync. */
const BEFORE_US = 4 * SECOND_US;
const AFTER_US = 3 * SECOND_US;
const TICKS_MAX = 8;
/**
 * Position of the last possible axis tick, as a fraction of the width. Ticks beyond it would have
 * no space for their label.
 */
const LAST_TICK = 0.94;
const STEPS_S = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1_800, 3_600];

export function fullSyncCost(
  sync: FullSyncView,
  nowUs: number,
  seconds: readonly ClientSecond[],
): FullSyncCost {
  const { askedAtUs } = sync;
  const phases = syncPhases(sync, nowUs);
  const endUs = askedAtUs + phases.reduce((sum, { lastsUs }) => sum + lastsUs, 0);
  const span = { fromUs: Math.max(0, askedAtUs - BEFORE_US), toUs: endUs + AFTER_US };
  const seen = seconds.filter(
    ({ second }) => second * SECOND_US > span.fromUs && (second - 1) * SECOND_US < span.toUs,
  );
  const copy = { fromUs: askedAtUs, toUs: endUs };
  return {
    phases: phases.map((phase, at) => {
      const fromUs = phases.slice(0, at).reduce((sum, { lastsUs }) => sum + lastsUs, askedAtUs);
      return { ...phase, ...placeIn(span, fromUs, fromUs + phase.lastsUs) };
    }),
    ticks: ticksOf(askedAtUs, span.toUs)
      .map((second) => ({
        second,
        left: placeIn(span, askedAtUs + second * SECOND_US, span.toUs).left,
      }))
      .filter(({ left }) => left < LAST_TICK),
    answers: rowOf(seen, span, copy, ({ ok }) => ok, Math.min),
    waits: rowOf(seen, span, copy, ({ latencyP99Us }) => latencyP99Us, Math.max),
  };
}

interface Span {
  readonly fromUs: number;
  readonly toUs: number;
}

function placeIn({ fromUs, toUs }: Span, startUs: number, stopUs: number): ChartExtent {
  const left = (Math.max(startUs, fromUs) - fromUs) / (toUs - fromUs);
  const right = (Math.min(stopUs, toUs) - fromUs) / (toUs - fromUs);
  return { left, width: Math.max(0, right - left) };
}

function rowOf(
  seen: readonly ClientSecond[],
  span: Span,
  copy: Span,
  read: (one: ClientSecond) => number,
  worstOf: (...values: readonly number[]) => number,
): CostRow | null {
  const highest = Math.max(0, ...seen.map(read));
  if (highest === 0) return null;
  const before = seen.filter(({ second }) => second * SECOND_US <= copy.fromUs).map(read);
  const during = seen
    .filter(({ second }) => second * SECOND_US > copy.fromUs)
    .filter(({ second }) => (second - 1) * SECOND_US < copy.toUs)
    .map(read);
  const mean = before.reduce((sum, value) => sum + value, 0) / Math.max(1, before.length);
  return {
    bars: seen.map((one) => ({
      ...placeIn(span, (one.second - 1) * SECOND_US, one.second * SECOND_US),
      height: read(one) / highest,
    })),
    before: before.length === 0 ? null : { height: mean / highest, value: mean },
    worst: during.length === 0 ? mean : worstOf(...during),
  };
}

function ticksOf(fromUs: number, toUs: number): readonly number[] {
  const lasts = Math.floor((toUs - fromUs) / SECOND_US);
  const step = STEPS_S.find((one) => lasts / one <= TICKS_MAX) ?? lasts;
  return Array.from({ length: Math.floor(lasts / step) + 1 }, (_, at) => at * step);
}
