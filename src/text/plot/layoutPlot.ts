/** Lays out the plot of a metric against one or two factors, for any size. */
import { scaleColumns, scaleValues, type ValueScale } from './axes.ts';
import {
  drawColumnAxis,
  drawSeriesNames,
  drawValueAxis,
  labelTick,
  listLegendItems,
  SERIES_NAME,
} from './drawAxes.ts';
import { drawParagraph, LABEL, SMALL, textWidthPx, type PlotDrawing, type Spot } from './shapes.ts';
import { drawLegend } from './drawLegend.ts';
import { drawRecordedDots, drawSeries, xOfRun, type PlacedPoint } from './drawSeries.ts';
import { inkOfSeries } from './inks.ts';
import type { PlotData } from './PlotData.ts';

export interface RunDot extends Spot {
  readonly choice: number;
  readonly seed: number;
}

export interface PlotLayout extends PlotDrawing {
  /** The dots of each point that has any: the points from left to right, and their dots from the bottom up. */
  readonly dots: readonly (readonly RunDot[])[];
}

/** The height of the row above the axis. */
const OWN_ROW_PX = 30;
/** The series' names are beside their lines if they need at most this share of the width. */
const NAMES_SHARE = 0.2;
/** The widest room for the dots of one point. */
const LANE_PX = { joined: 14, categories: 36 };

export function layoutPlot(data: PlotData, width: number, height: number): PlotLayout {
  const columns = scaleColumns(data.columns);
  const values = scaleValues(data, height < 360 ? 4 : 5);
  const isJoined = columns.kind !== 'categories';
  const namesPx = Math.max(...data.series.map(({ label }) => textWidthPx(label, SERIES_NAME)));
  const hasNames = namesPx > 0 && namesPx <= NAMES_SHARE * width;
  const left = valueLabelsPx(data, values) + 8;
  const right = width - (hasNames ? namesPx + 8 : 0);
  const { xs, series, recorded } = placeColumns(data, columns.shares, isJoined, [left, right]);

  const title = drawParagraph(data.yTitle, { x: 0, y: 0 }, width, LABEL);
  const legend = drawLegend(listLegendItems(data, !hasNames), { x: 0, y: title.height }, width);
  const drawAxis = (y: number) => drawColumnAxis(data, columns, xs, { x: left, y }, right - left);
  const ceiling = title.height + legend.height + 14;
  const top = ceiling + (values.ownRow ? OWN_ROW_PX : 0);
  // Without a finite value, the row of the unrecovered runs is the whole plot.
  const hasScale = values.ticks.length > 0;
  const bottom = hasScale ? height - drawAxis(0).height - 10 : top;
  const yOf = (value: number): number =>
    value === values.ownRow?.value ? ceiling : bottom - values.shareOf(value) * (bottom - top);

  const names = series.map((points, at) => {
    const last = points.toSorted((a, b) => a.x - b.x).findLast(({ summary }) => summary !== null);
    return { text: data.series[at]?.label ?? '', y: yOf(last?.summary?.middle ?? 0) };
  });
  const space = { yOf, isJoined };
  const shapes = [
    ...title.shapes,
    ...legend.shapes,
    ...drawValueAxis(data, values, [left, right], yOf),
    ...drawAxis(bottom + 8).shapes,
    drawRecordedDots(recorded.map(({ x, value }) => ({ x, y: yOf(value) }))),
    ...series.flatMap((points, at) => drawSeries(points, inkOfSeries(at), space)),
    ...(hasNames ? drawSeriesNames(names, right + 8, [ceiling, bottom]) : []),
  ];
  const dots = series
    .flat()
    .filter(({ runs }) => runs.length > 0)
    .toSorted((a, b) => a.x - b.x)
    .map((point) =>
      point.runs.map(({ seed, value }) => ({
        x: xOfRun(point, seed),
        y: yOf(value),
        choice: point.choice,
        seed,
      })),
    );
  return { width, height: hasScale ? height : bottom + drawAxis(0).height + 10, shapes, dots };
}

function valueLabelsPx(data: PlotData, { ticks, ownRow }: ValueScale): number {
  const labels = [...ticks, ownRow?.value ?? 0].map((tick) => labelTick(data, tick));
  return Math.max(...labels.map((label) => textWidthPx(label, SMALL)));
}

/** Each column has a lane for each series. The recordings of a point have the lane after it. */
function placeColumns(
  data: PlotData,
  shares: readonly number[],
  isJoined: boolean,
  [left, right]: readonly [number, number],
) {
  const isRecorded = data.series.map(({ points }) => points.some((one) => one.recorded.length > 0));
  const laneOf = (at: number): number => at + isRecorded.slice(0, at).filter(Boolean).length;
  const lanes = laneOf(data.series.length);
  const sorted = shares.toSorted((a, b) => a - b);
  const gap = Math.min(
    1 / shares.length,
    ...sorted.slice(1).map((one, at) => one - (sorted[at] ?? 0)),
  );
  const lanePx = Math.min(
    isJoined ? LANE_PX.joined : LANE_PX.categories,
    (0.7 * gap * (right - left)) / lanes,
  );
  const labelPx = Math.max(...data.columns.map(({ label }) => textWidthPx(label, SMALL)));
  const insetPx = isJoined ? Math.max(lanes * lanePx + 8, Math.min(labelPx, 90)) / 2 : 0;
  const xs = shares.map((share) => left + insetPx + share * (right - left - 2 * insetPx));
  const series = data.series.map(({ points }, at): readonly PlacedPoint[] =>
    points.map((point, column) => ({
      ...point,
      x: (xs[column] ?? 0) + (laneOf(at) - (lanes - 1) / 2) * lanePx,
      columnX: xs[column] ?? 0,
      widthPx: 0.55 * lanePx,
    })),
  );
  const recorded = series
    .flat()
    .flatMap((point) =>
      point.recorded.map((value, at) => ({ x: xOfRun(point, at) + lanePx, value })),
    );
  return { xs, series, recorded };
}
