/**
 * Draws the grid lines, and shades the time that is not computed yet and the time after a rewound
 * cursor.
 */
import { timeToPx } from '../../charts/time/TimeView.ts';
import type { TimeView } from '../../charts/time/TimeView.ts';
import { timeTicks } from '../../charts/time/timeTicks.ts';
import type { TimelineRows } from '../../charts/timeline/layoutRows.ts';
import type { RunClock } from '../../store/time/runClock.ts';
import type { Surface } from '../../ui/LiveCanvas.tsx';

export interface AxisFacts {
  readonly view: TimeView;
  readonly rows: TimelineRows;
  readonly clock: RunClock;
  /** The time from which axis ticks are counted, or null to show absolute simulated time. */
  readonly originUs: number | null;
}

export function drawAxis(surface: Surface, { view, rows, clock, originUs }: AxisFacts): void {
  const { context: c, palette, width, height } = surface;
  const { colour } = palette;
  const headPx = Math.max(0, timeToPx(view, clock.headUs, width));
  const startPx = Math.min(width, timeToPx(view, 0, width));
  c.fillStyle = colour['paper-2'];
  if (headPx < width) c.fillRect(headPx, rows.axis.heightPx, width - headPx, height);
  if (startPx > 0) c.fillRect(0, rows.axis.heightPx, startPx, height);
  for (const { atUs } of axisTicks(view, width, originUs)) {
    const x = Math.round(timeToPx(view, atUs, width)) + 0.5;
    c.fillStyle = atUs === originUs ? colour['line-3'] : colour.line;
    c.fillRect(x - 0.5, rows.axis.heightPx, 1, height);
  }
}

/**
 * @param originUs the time from which axis ticks are counted, or null to show absolute simulated
 *   time
 */
export function axisTicks(view: TimeView, widthPx: number, originUs: number | null) {
  const options = { originUs: originUs ?? 0, isRelative: originUs !== null, gapPx: 92 };
  return timeTicks(view, widthPx, options);
}
