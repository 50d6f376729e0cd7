/** Draws the labels of the plot: its axes, its legend and the names of its series. */
import { formatInteger } from '../../model/base/formatQuantity.ts';
import type { ColumnScale, ValueScale } from './axes.ts';
import {
  drawBox,
  drawLine,
  drawParagraph,
  drawText,
  LABEL,
  lineHeightPx,
  SMALL,
  textWidthPx,
  type PlotDrawing,
  type DrawnShape,
  type Spot,
} from './shapes.ts';
import { fitText, type LegendItem } from './drawLegend.ts';
import { BAND_OPACITY, drawRecordedDots, drawRunDots } from './drawSeries.ts';
import { inkOfSeries, type Ink } from './inks.ts';
import type { PlotData } from './PlotData.ts';

export const SERIES_NAME = { ...SMALL, isBold: true };

export function labelTick({ yUnit, words }: PlotData, tick: number): string {
  if (tick === Infinity) return words.never;
  return `${Number.isInteger(tick) ? formatInteger(tick) : tick} ${yUnit}`.trimEnd();
}

export function drawValueAxis(
  data: PlotData,
  { ticks, ownRow }: ValueScale,
  [left, right]: readonly [number, number],
  yOf: (value: number) => number,
): readonly DrawnShape[] {
  const rule = (y: number): DrawnShape =>
    drawLine(
      [left, right].map((x) => ({ x, y: Math.round(y) + 0.5 })),
      'line',
      1,
    );
  return [...ticks, ...(ownRow ? [ownRow.value] : [])].flatMap((tick) => {
    const look = {
      ...SMALL,
      ink: tick === Infinity ? 'failed' : SMALL.ink,
      anchor: 'end',
    } as const;
    return [rule(yOf(tick)), drawText(labelTick(data, tick), { x: left - 8, y: yOf(tick) }, look)];
  });
}

/** Draws the columns' labels and the axis' title below them, starting at the y of `at`. */
export function drawColumnAxis(
  { columns, xTitle, words }: PlotData,
  { kind }: ColumnScale,
  xs: readonly number[],
  at: Spot,
  width: number,
): PlotDrawing {
  const look = { ...SMALL, anchor: 'middle' } as const;
  const isCategorical = kind === 'categories';
  const labels = columns.map(({ label }, column) => ({ label, x: xs[column] ?? 0 }));
  const roomPx = isCategorical ? width / columns.length - 4 : width;
  const drawn = (isCategorical ? labels : omitOverlapping(labels)).map(({ label, x }) =>
    drawParagraph(fitText(label, 2 * roomPx), { x, y: at.y }, roomPx, look),
  );
  const labelsPx = Math.max(...drawn.map(({ height }) => height)) + 6;
  const text = kind === 'log' ? `${xTitle} · ${words.logScale}` : xTitle;
  const centre = { x: at.x + width / 2, y: at.y + labelsPx };
  const title = drawParagraph(text, centre, width, { ...LABEL, anchor: 'middle' });
  const shapes = [...drawn, title].flatMap((one) => one.shapes);
  return { width, height: labelsPx + title.height, shapes };
}

function omitOverlapping<Label extends { label: string; x: number }>(
  labels: readonly Label[],
): readonly Label[] {
  let freeX = -Infinity;
  return labels
    .toSorted((a, b) => a.x - b.x)
    .filter(({ label, x }) => {
      const halfPx = textWidthPx(label, SMALL) / 2;
      if (x - halfPx < freeX) return false;
      freeX = x + halfPx + 2;
      return true;
    });
}

/** Draws each series' name as near to the given y as the other names allow. */
export function drawSeriesNames(
  names: readonly { readonly text: string; readonly y: number }[],
  x: number,
  [top, bottom]: readonly [number, number],
): readonly DrawnShape[] {
  const stepPx = lineHeightPx(SERIES_NAME);
  let freeY = top;
  return names
    .map((name, series) => ({ ...name, ink: inkOfSeries(series) }))
    .toSorted((a, b) => a.y - b.y)
    .map(({ text, y: wanted, ink }, rank) => {
      const y = Math.min(Math.max(wanted, freeY), bottom - (names.length - 1 - rank) * stepPx);
      freeY = y + stepPx;
      return drawText(text, { x, y }, { ...SERIES_NAME, ink });
    });
}

export function listLegendItems(data: PlotData, namesSeries: boolean): readonly LegendItem[] {
  const { words, series, yKind } = data;
  const points = series.flatMap((one) => one.points);
  const ink = series.length > 1 ? 'ink-2' : inkOfSeries(0);
  const line = (text: string, colour: Ink): LegendItem => ({
    text,
    draw: ({ x, y }) =>
      drawLine(
        [-6, 6].map((dx) => ({ x: x + dx, y })),
        colour,
        2,
      ),
  });
  const band: LegendItem = {
    text: words.range,
    draw: ({ x, y }) => drawBox({ x: x - 6, y: y - 5 }, 12, 10, { ink, opacity: 2 * BAND_OPACITY }),
  };
  const items: readonly (LegendItem | false)[] = [
    ...series.map(({ label }, at) => namesSeries && label !== '' && line(label, inkOfSeries(at))),
    { text: words.run, draw: (at) => drawRunDots([at], ink) },
    line(words.middle, ink),
    yKind !== 'share' && band,
    points.some(({ recorded }) => recorded.length > 0) && {
      text: words.recorded,
      draw: (at) => drawRecordedDots([at]),
    },
    points.some(({ isInvalid }) => isInvalid) && {
      text: words.invalid,
      draw: (at) => drawRunDots([at], 'line-3'),
    },
  ];
  return items.filter((item) => item !== false);
}
