/** The scales of the plot's two axes. */
import { extent, nice, range, ticks } from 'd3-array';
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
  /** There are none if no run has recovered. */
  readonly ticks: readonly number[];
  /** The position of a value on the axis, from 0 to 1. */
  readonly shareOf: (value: number) => number;
  /** The value that no axis can reach, and that has a row above it: no recovery, or 100 % in nines. */
  readonly ownRow: { readonly value: number } | null;
}

export function scaleValues({ series, yKind }: PlotData, tickCount: number): ValueScale {
  if (yKind === 'share')
    return { ticks: [0, 25, 50, 75, 100], shareOf: (value) => value / 100, ownRow: null };
  const points = series.flatMap((one) => one.points);
  const values = points.flatMap(({ runs, recorded }) =>
    runs.map(({ value }) => value).concat(recorded),
  );
  if (yKind === 'nines')
    return scaleNines([...values, ...points.flatMap(({ summary }) => summary?.middle ?? [])]);
  const most = values.reduce((top, value) => (value < Infinity ? Math.max(top, value) : top), 0);
  const ownRow = values.includes(Infinity) ? { value: Infinity } : null;
  const top = most === 0 ? 1 : nice(0, most, tickCount)[1];
  const all = ownRow && !values.some(Number.isFinite) ? [] : ticks(0, top, tickCount);
  return {
    ticks: all.filter((tick) => yKind !== 'count' || Number.isInteger(tick)),
    shareOf: (value) => value / top,
    ownRow,
  };
}

function scaleNines(percentages: readonly number[]): ValueScale {
  const [least = 2, most = 3] = extent(percentages.filter((one) => one < 100).map(ninesOf));
  const to = Math.max(Math.floor(least + 1e-9) + 1, Math.ceil(most - 1e-9));
  // The axis has at least two ticks, and a run just below one does not add another.
  const from = Math.min(to - 1, Math.max(Math.floor(least + 1e-9), least - 0.1));
  return {
    ticks: range(Math.ceil(from), to + 1).map((nines) =>
      Number((100 - 10 ** (2 - nines)).toFixed(nines)),
    ),
    shareOf: (value) => (ninesOf(value) - from) / (to - from),
    ownRow: { value: 100 },
  };
}

/** 99.9 % is three nines. */
function ninesOf(percent: number): number {
  return 2 - Math.log10(100 - percent);
}
