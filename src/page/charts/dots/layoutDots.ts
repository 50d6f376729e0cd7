/** A dot plot: one dot per value on an axis from 0, with overlapping dots stacked. */
import { nice } from 'd3-array';
import { scaleLinear } from 'd3-scale';

export interface DotsFrame {
  readonly widthPx: number;
  readonly heightPx: number;
  /** The value at the right end of the axis. */
  readonly top: number;
}

export interface Dot {
  readonly x: number;
  readonly y: number;
}

const MARGIN_PX = 5;

/** A plot with at most this many dots draws them larger. */
const FEW = 30;

/**
 * Returns the axis maximum: a round number that no finite value exceeds, or 1 if all values are 0.
 */
export function axisTop(values: readonly number[]): number {
  const most = values.reduce(
    (top, value) => (Number.isFinite(value) ? Math.max(top, value) : top),
    0,
  );
  return most === 0 ? 1 : nice(0, most, 5)[1];
}

export function xOfValue(value: number, { widthPx, top }: DotsFrame): number {
  return scaleLinear([0, top], [MARGIN_PX, widthPx - MARGIN_PX])(value);
}

function dotRadiusPx(count: number): number {
  return count <= FEW ? 2.6 : 1.8;
}

/**
 * Returns a dot for each value, in the same order. Dots overlap as needed for the tallest stack to
 * fit.
 */
export function layoutDots(values: readonly number[], frame: DotsFrame): readonly Dot[] {
  const radiusPx = dotRadiusPx(values.length);
  const stepPx = 2 * radiusPx + 0.4;
  const heights = new Map<number, number>();
  const placed = values.map((value) => {
    const column = Math.round((xOfValue(value, frame) - MARGIN_PX) / stepPx);
    const level = heights.get(column) ?? 0;
    heights.set(column, level + 1);
    return { x: MARGIN_PX + column * stepPx, level };
  });
  const floorPx = frame.heightPx - radiusPx - 2;
  const risePx = Math.min(stepPx, (floorPx - radiusPx - 2) / Math.max(1, ...heights.values()));
  return placed.map(({ x, level }) => ({ x, y: floorPx - level * risePx }));
}

/**
 * Builds a single SVG path for all dots. Dots at the same position are drawn once, so ten thousand
 * dots cost no more than a few hundred.
 */
export function dotsPath(dots: readonly Dot[]): string {
  const r = dotRadiusPx(dots.length);
  const starts = new Set(dots.map(({ x, y }) => `M${(x - r).toFixed(1)} ${Math.round(y * 2) / 2}`));
  const circle = `a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
  return [...starts].map((start) => start + circle).join('');
}
