/** Draws one series of the plot: a dot for each run, the line through the medians, and its band. */
import {
  drawBox,
  drawLine,
  pathOfDots,
  pathThrough,
  type DrawnShape,
  type Spot,
} from './shapes.ts';
import type { Ink } from './inks.ts';
import type { PlotPoint } from './PlotData.ts';

/** A point with its position. */
export interface PlacedPoint extends PlotPoint {
  /** The centre of the point's dots, which stand beside those of the other series. */
  readonly x: number;
  /** The position of the factor's value, through which every series' line passes. */
  readonly columnX: number;
  /** The point's dots are spread over this width. */
  readonly widthPx: number;
}

export interface PlotSpace {
  readonly yOf: (value: number) => number;
  /** Whether the points are joined, which would be meaningless between categories. */
  readonly isJoined: boolean;
}

export const BAND_OPACITY = 0.12;
const GOLDEN_RATIO = 0.618_034;
/** With more runs than this at one point, the dots are smaller. */
const FEW_RUNS = 50;

/** A dot's x depends only on its seed, so it stays in place while other runs finish. */
export function xOfRun({ x, widthPx }: PlacedPoint, seed: number): number {
  return x + (((seed * GOLDEN_RATIO) % 1) - 0.5) * widthPx;
}

export function drawRunDots(spots: readonly Spot[], ink: Ink, radiusPx = 2.5): DrawnShape {
  const attributes = { d: pathOfDots(spots, radiusPx), 'fill-opacity': 0.65 };
  return { tag: 'path', attributes, fill: ink };
}

export function drawRecordedDots(spots: readonly Spot[]): DrawnShape {
  const attributes = { d: pathOfDots(spots, 2.5), 'stroke-width': 0.8 };
  return { tag: 'path', attributes, stroke: 'ink-2' };
}

export function drawSeries(
  points: readonly PlacedPoint[],
  ink: Ink,
  space: PlotSpace,
): readonly DrawnShape[] {
  const dots = points.map((point) =>
    drawRunDots(
      point.runs.map(({ seed, value }) => ({ x: xOfRun(point, seed), y: space.yOf(value) })),
      point.isInvalid ? 'line-3' : ink,
      point.runs.length > FEW_RUNS ? 1.5 : undefined,
    ),
  );
  const summaries = listStretches(points, space).flatMap((one) => drawStretch(one, ink, space));
  return [...dots, ...summaries];
}

type Summarized = PlacedPoint & NonNullable<PlotPoint['summary']>;

/** The line stops at a point without valid runs, and at a point whose median run never recovered. */
function listStretches(points: readonly PlacedPoint[], { isJoined }: PlotSpace): Summarized[][] {
  const stretches: Summarized[][] = [[]];
  for (const point of points.toSorted((a, b) => a.x - b.x)) {
    const { summary } = point;
    const isAlone = !isJoined || summary === null || summary.middle === Infinity;
    if (isAlone) stretches.push([]);
    if (summary !== null) stretches.at(-1)?.push({ ...point, ...summary });
    if (isAlone) stretches.push([]);
  }
  return stretches;
}

function drawStretch(
  stretch: readonly Summarized[],
  ink: Ink,
  { yOf }: PlotSpace,
): readonly DrawnShape[] {
  const [first, second] = stretch;
  if (first === undefined) return [];
  if (second === undefined) {
    const halfPx = first.widthPx / 2 + 4;
    const ends = [-halfPx, halfPx].map((dx) => ({ x: first.x + dx, y: yOf(first.middle) }));
    const corner = { x: first.x - halfPx, y: yOf(first.high) };
    const tint = { ink, opacity: BAND_OPACITY };
    return [drawBox(corner, 2 * halfPx, yOf(first.low) - corner.y, tint), drawLine(ends, ink, 2)];
  }
  const edge = (name: 'low' | 'middle' | 'high'): readonly Spot[] =>
    stretch.map((point) => ({ x: point.columnX, y: yOf(point[name]) }));
  const d = `${pathThrough([...edge('low'), ...edge('high').toReversed()])}Z`;
  return [
    { tag: 'path', attributes: { d, 'fill-opacity': BAND_OPACITY }, fill: ink },
    drawLine(edge('middle'), ink, 2),
  ];
}
