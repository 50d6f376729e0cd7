/** The scales of the plot's two axes. */
import { nice, ticks } from 'd3-array';
import type { PlotColumn, PlotData } from './PlotData.ts';

/** From this ratio of the largest value to the smallest, a linear axis would crowd the small ones. */
const LOG_RATIO = 50;

export interface ColumnScale {
  readonly kind: 'linear' | 'log' | 'categories';
  /** The position of each column, from 0 to 1. */
  readonly shares: readonly number[];
}

export function scaleColumns(columns: readonly PlotColumn[]): ColumnScale {
  const amounts = columns.flatMap(({ amount }) => amount ?? []);
  const least = Math.min(...amounts);
  const most = Math.max(...amounts);
  if (new Set(amounts).size < Math.max(2, columns.length))
    return { kind: 'categories', shares: columns.map((_, at) => (at + 0.5) / columns.length) };
  if (least > 0 && most / least >= LOG_RATIO) {
    const shares = amounts.map((amount) => Math.log(amount / least) / Math.log(most / least));
    return { kind: 'log', shares };
  }
  const from = Math.min(0, least);
  return { kind: 'linear', shares: amounts.map((amount) => (amount - from) / (most - from)) };
}

export interface ValueScale {
  /** The axis runs from 0 to this round number, which no finite value exceeds. */
  readonly top: number;
  /** There are none if no run has recovered. */
  readonly ticks: readonly number[];
  /** Whether a value is infinite, and needs a row above the axis. */
  readonly hasNever: boolean;
}

export function scaleValues({ series, yKind }: PlotData, tickCount: number): ValueScale {
  if (yKind === 'share') return { top: 100, ticks: [0, 25, 50, 75, 100], hasNever: false };
  const values = series
    .flatMap(({ points }) => points)
    .flatMap(({ runs, recorded }) => runs.map(({ value }) => value).concat(recorded));
  const most = values.reduce((top, value) => (value < Infinity ? Math.max(top, value) : top), 0);
  const hasNever = values.includes(Infinity);
  if (hasNever && !values.some(Number.isFinite)) return { top: 1, ticks: [], hasNever };
  const top = most === 0 ? 1 : nice(0, most, tickCount)[1];
  return {
    top,
    ticks: ticks(0, top, tickCount).filter((tick) => yKind !== 'count' || Number.isInteger(tick)),
    hasNever,
  };
}
