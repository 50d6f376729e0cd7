import { useCallback } from 'react';
import { formatClock, formatDelta } from '../../charts/time/formatTime.ts';
import type { AxisScale, AxisTick } from '../../charts/time/placeTicks.ts';
import { spanUs } from '../../charts/time/TimeView.ts';
import { cursorStore } from '../../store/time/cursor.ts';
import { runClock } from '../../store/time/runClock.ts';
import { TimeAxis } from '../chart/TimeAxis.tsx';
import { currentView } from './camera.ts';
import { axisTicks } from './drawAxis.ts';
import { originMoment } from './origin.ts';
import styles from './TimelinePlot.module.css';
import { gutterPx } from './timelineSpace.ts';

/** The time labels above the timeline's rows, for the cursor, the pointer and the grid lines. */
export function LanesAxis({ widthPx }: { readonly widthPx: number }) {
  const left = gutterPx(widthPx);
  const scale = useCallback(() => scaleOf(widthPx - left), [widthPx, left]);
  return (
    <div className={styles.axis} style={{ left }}>
      <TimeAxis scale={scale} isLive />
    </div>
  );
}

function scaleOf(widthPx: number): AxisScale {
  const [view, originUs] = [currentView(), originMoment()];
  const stepUs = spanUs(view) < 200_000 ? 10 : 1_000;
  const flag = (value: number, look: 'now' | 'event'): AxisTick => ({
    value,
    look,
    label: originUs === null ? formatClock(value, stepUs) : formatDelta(value - originUs, stepUs),
  });
  const { hoverAtUs } = cursorStore.getState();
  const ticks = [
    flag(runClock().cursorUs, 'now'),
    ...(hoverAtUs === null ? [] : [flag(hoverAtUs, 'event')]),
    ...axisTicks(view, widthPx, originUs).map(({ atUs, label }) => ({ value: atUs, label })),
  ];
  return { domain: [view.fromUs, view.toUs], ticks };
}
