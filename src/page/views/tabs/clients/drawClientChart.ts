/** Draws one chart of the Clients panel: its lines and axes over the last minute. */
import {
  chartSpanUs,
  layoutSeries,
  niceTop,
  secondsAgo,
  seriesMax,
  valueTicks,
} from '../../../charts/series/layoutSeries.ts';
import { drawLineChart } from '../../../ui/drawLineChart.ts';
import { SMALL_TEXT_PX } from '../../../ui/textScale.ts';
import type { ColourName } from '../../../ui/palette.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { clientSeriesOf } from './clientSamples.ts';
import type { Surface } from '../../../ui/Surface.ts';

export interface ClientLine {
  readonly field: number;
  readonly colour: ColourName;
  readonly dash: readonly number[];
  readonly isFilled: boolean;
}

export interface ClientChartFacts {
  readonly lines: readonly ClientLine[];
  readonly nowUs: number;
  /** Minimum value at the top of the axis. */
  readonly least: number;
  readonly format: (value: number) => string;
  readonly ago: (seconds: number) => string;
  readonly now: string;
  /** The start of the run, in which errors are normal. */
  readonly startup: { readonly untilUs: number; readonly label: string };
}

const LEFT_PX = 62;
const BOTTOM_PX = 18;
const TOP_PX = 8;
const X_PARTS = 2;

/** Reusable point buffers, one for each line of the chart, with four numbers per time bucket. */
const buffers = [0, 1, 2].map(() => new Float32Array(4 * 610));

export function drawClientChart(
  session: RunSession,
  surface: Surface,
  facts: ClientChartFacts,
): void {
  const { palette, width, height } = surface;
  const { lines, nowUs } = facts;
  const widthPx = width - LEFT_PX - 6;
  const heightPx = height - TOP_PX - BOTTOM_PX;
  const span = { nowUs, spanUs: chartSpanUs(nowUs) };
  const fields = lines.map((line) => line.field);
  const top = niceTop(seriesMax(clientSeriesOf(session), fields, span), facts.least);
  const space = { ...span, widthPx, heightPx, valueMax: top };
  const xOf = (atUs: number): number =>
    LEFT_PX + widthPx * Math.max(0, 1 - Math.max(0, nowUs - atUs) / span.spanUs);
  drawBand(surface, [xOf(0), xOf(facts.startup.untilUs)], heightPx, facts.startup.label);
  drawLineChart(surface, {
    left: LEFT_PX,
    right: 6,
    top: TOP_PX,
    bottom: BOTTOM_PX,
    yTicks: valueTicks(top, height < 110 ? 2 : 4).map((value) => ({
      y: heightPx * (1 - value / top),
      label: facts.format(value),
    })),
    xTicks: secondsAgo(span.spanUs, X_PARTS).map((seconds, at) => ({
      x: (widthPx * at) / X_PARTS,
      label: seconds === 0 ? facts.now : facts.ago(seconds),
    })),
    lines: lines.flatMap((line, at) => {
      const points = buffers[at];
      if (points === undefined) return [];
      const length = layoutSeries(clientSeriesOf(session), line.field, space, points);
      return [{ ...line, points, length, colour: palette.colour[line.colour] }];
    }),
  });
}

/** Shades a period behind the lines, and labels it. */
function drawBand(
  { context: c, palette }: Surface,
  [leftPx, rightPx]: readonly [number, number],
  heightPx: number,
  label: string,
): void {
  if (rightPx <= leftPx) return;
  c.fillStyle = palette.colour['paper-3'];
  c.fillRect(leftPx, TOP_PX, rightPx - leftPx, heightPx);
  c.font = `${SMALL_TEXT_PX}px ${palette.sans}`;
  c.textAlign = 'center';
  c.textBaseline = 'top';
  c.fillStyle = palette.colour['ink-2'];
  const halfPx = c.measureText(label).width / 2;
  c.fillText(label, Math.max(LEFT_PX + halfPx, (leftPx + rightPx) / 2), TOP_PX + 3);
}
