import type { PointerEvent, ReactNode } from 'react';
import { pxToTime, timeToPx, type TimeView } from '../../charts/time/TimeView.ts';
import { preferSmoothMotion } from '../../store/link/smoothMotion.ts';
import { runClock } from '../../store/time/runClock.ts';
import { LiveCanvas } from '../shared/live/LiveCanvas.tsx';
import { LiveText } from '../shared/live/LiveText.tsx';
import { withAlpha } from '../../ui/withAlpha.ts';
import type { LaneRow } from './failover/laneRows.ts';
import { Lane } from './failover/Rows.tsx';
import { currentView, knownUs } from './camera.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useSession, useWorkspace } from '../../store/session/context.ts';
import type { Surface } from '../../ui/Surface.ts';
import styles from './Timeline.module.css';

/** The samples cover an hour. A much longer range skips some, which bounds the cost of a frame. */
const STEPS_MAX = 7_200;

interface SeriesTrackProps {
  readonly row: LaneRow;
  /** Returns a value that changes whenever the series does. */
  readonly stamp: () => unknown;
  readonly draw: (surface: Surface, view: TimeView) => void;
  /** Returns the figure to show beside the title, for the cursor's time. */
  readonly valueAt: (atUs: number) => string;
  /** Returns the tooltip's text. */
  readonly describe: (atUs: number) => string;
  /** Whether the track is only as high as a row of bars. */
  readonly isLow?: boolean;
  readonly children?: ReactNode;
}

/** A track that draws a quantity over time on a canvas. */
export function SeriesTrack(props: SeriesTrackProps) {
  const session = useSession();
  const workspace = useWorkspace();
  const { row, stamp, draw, valueAt, describe, isLow, children } = props;
  const value = <LiveText read={() => valueAt(runClock(session).cursorUs)} />;
  const onPointerMove = ({ currentTarget, clientX }: PointerEvent<HTMLElement>): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    currentTarget.setAttribute(
      'data-tip',
      describe(pxToTime(currentView(session), clientX - left, width)),
    );
  };
  const stampOfView = (): string => {
    const { fromUs, toUs } = currentView(session);
    return `${fromUs}/${toUs}/${Math.min(toUs, knownUs(session))}/${String(stamp())}/${row.title}`;
  };
  return (
    <Lane row={row} value={value}>
      <div className={styles.series} data-low={isLow} onPointerMoveCapture={onPointerMove}>
        <LiveCanvas
          stamp={stampOfView}
          draw={(surface) => {
            draw(surface, currentView(session));
            preferSmoothMotion(workspace);
          }}
        />
      </div>
      {children}
    </Lane>
  );
}

/** A series of samples at regular intervals. */
export interface Samples {
  readonly stepUs: number;
  /** Returns the sample of the interval that starts at `step * stepUs`, or NaN if there is none. */
  readonly at: (step: number) => number;
}

/**
 * Draws samples as a stepped area from zero to their peak. Zero is a line along the bottom, and a
 * period without samples is a dotted line through the middle.
 *
 * @param least the smallest value that the full height may stand for
 * @param fill an opaque colour below the area's tint, which covers an earlier series
 * @returns the value that the full height stands for
 */
export function drawSamples(
  session: RunSession,
  { context: c, palette, width, height }: Surface,
  view: TimeView,
  { stepUs, at }: Samples,
  {
    colour,
    least,
    fill,
    linePx = 1,
  }: {
    readonly colour: string;
    readonly least: number;
    readonly fill?: string;
    readonly linePx?: number;
  },
): number {
  const endUs = Math.min(view.toUs, knownUs(session));
  const stride = Math.ceil((endUs - view.fromUs) / stepUs / STEPS_MAX);
  const columns: { readonly x: number; value: number }[] = [];
  for (
    let step = Math.max(0, Math.floor(view.fromUs / stepUs));
    step * stepUs < endUs;
    step += stride
  ) {
    const x = Math.max(0, Math.round(timeToPx(view, step * stepUs, width)));
    const last = columns.at(-1);
    const value = at(step);
    if (last?.x !== x) columns.push({ x, value });
    else if (value > last.value || Number.isNaN(last.value)) last.value = value;
  }
  const top = columns.reduce((most, { value }) => (value > most ? value : most), least);
  for (const [index, { x, value }] of columns.entries()) {
    const length = (columns[index + 1]?.x ?? timeToPx(view, endUs, width)) - x;
    const y = Math.round((height - linePx) * (1 - value / top));
    c.fillStyle = Number.isNaN(value) ? palette.colour['ink-3'] : colour;
    if (Number.isNaN(value)) {
      for (let dot = Math.ceil(x / 4) * 4; dot < x + length; dot += 4)
        c.fillRect(dot, height >> 1, 1, 1);
      continue;
    }
    if (fill !== undefined) {
      c.fillStyle = fill;
      c.fillRect(x, y, length, height - y);
      c.fillStyle = colour;
    }
    c.fillRect(x, y, length, linePx);
    c.fillStyle = withAlpha(colour, 0.18);
    c.fillRect(x, y, length, height - y);
  }
  return top;
}
