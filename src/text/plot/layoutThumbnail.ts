/** Lays out a plot without its texts, as a small picture of its shape. */
import { scaleColumns, scaleValues } from './axes.ts';
import { drawSeries } from './drawSeries.ts';
import { inkOfSeries } from './inks.ts';
import type { PlotData } from './PlotData.ts';
import { drawLine, type PlotDrawing } from './shapes.ts';

const INSET_PX = 12;

export function layoutThumbnail(data: PlotData, width: number, height: number): PlotDrawing {
  const { shares, kind } = scaleColumns(data.columns);
  const { ticks, shareOf, ownRow } = scaleValues(data, 3);
  const top = ownRow ? 2 * INSET_PX : INSET_PX;
  const yOf = (value: number): number =>
    value === ownRow?.value
      ? INSET_PX
      : height - INSET_PX - shareOf(value) * (height - INSET_PX - top);
  const rules = ticks.map((tick) =>
    drawLine(
      [0, width].map((x) => ({ x, y: Math.round(yOf(tick)) + 0.5 })),
      'line',
      1,
    ),
  );
  const series = data.series.flatMap(({ points }, at) => {
    const placed = points.map((point, column) => {
      const x = 2 * INSET_PX + (shares[column] ?? 0) * (width - 4 * INSET_PX);
      return { ...point, x, columnX: x, widthPx: INSET_PX };
    });
    return drawSeries(placed, inkOfSeries(at), { yOf, isJoined: kind !== 'categories' });
  });
  return { width, height, shapes: [...rules, ...series] };
}
