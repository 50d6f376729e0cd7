import { useCallback, useLayoutEffect, useRef, type RefObject } from 'react';
import { SECOND_US } from '../../base/timeUnits.ts';
import type { AxisScale, AxisTick } from '../../charts/time/placeTicks.ts';
import { timeTicks } from '../../charts/time/timeTicks.ts';
import { useT, type T } from '../../i18n/useT.ts';
import { onTick } from '../../store/link/frameLoop.ts';
import { runClock } from '../../store/time/runClock.ts';
import { Chart } from '../chart/Chart.tsx';
import { TimeAxis } from '../chart/TimeAxis.tsx';
import styles from './FailoverTimeline.module.css';
import { viewAt, type TimelineData } from './readTimeline.ts';
import { Lane, Phase } from './Rows.tsx';
import { Scrubber } from './Scrubber.tsx';
import { TimelineControls } from './TimelineControls.tsx';
import { knownUs, useTimeline } from './useTimeline.ts';

/** The minimum distance between two regular ticks. */
const TICK_EM = 7;

/**
 * The failover timeline. It scrolls with the current time until a fault occurs, then shows the
 * failover from the fault to the end of its consequences.
 * @param isInLesson if true, only the failover's phases and the client impact are shown, without
 *   controls
 */
export function FailoverTimeline({ isInLesson = false }: { readonly isInLesson?: boolean }) {
  const t = useT();
  const data = useTimeline(isInLesson);
  if (data === null || (isInLesson && data.framed === null)) return null;
  const blocked = data.phases.find(({ state }) => state === 'blocked');
  return (
    <Chart
      testId="failover-timeline"
      title={t('failover.title')}
      note={data.note}
      controls={!isInLesson && <TimelineControls data={data} />}
    >
      {blocked && (
        <p className={styles.blocked} aria-hidden>
          {blocked.explanation}
        </p>
      )}
      <Plot data={data} isInLesson={isInLesson} />
    </Chart>
  );
}

function Plot({ data, isInLesson }: { readonly data: TimelineData; readonly isInLesson: boolean }) {
  const t = useT();
  const plot = useRef<HTMLDivElement>(null);
  useMovingView(plot, data);
  const scale = useCallback((widthEm: number) => scaleOf(t, data, widthEm), [t, data]);
  const { framed, phases, nodes, requests } = data;
  const groups = isInLesson ? [requests.slice(0, 1)] : [nodes, requests];
  return (
    <div ref={plot} className={styles.plot}>
      <TimeAxis className={styles.axis} scale={scale} isLive hasGrid />
      <ul className={styles.rows}>
        {phases.map((row) => (
          <Phase key={row.name} row={row} originUs={framed?.startUs ?? 0} />
        ))}
        {groups.flatMap((rows) =>
          rows.map((row, at) => <Lane key={row.title} row={row} isFirst={at === 0} />),
        )}
      </ul>
      {!isInLesson && <Scrubber data={data} />}
    </div>
  );
}

/**
 * Writes the visible time range and the current time, in seconds, to the CSS properties that
 * position the rows' bars.
 */
function useMovingView(plot: RefObject<HTMLElement | null>, data: TimelineData): void {
  useLayoutEffect(() => {
    let written = '';
    const write = (): void => {
      const { cursorUs } = runClock();
      const { fromUs, toUs } = viewAt(data, cursorUs, knownUs());
      const [known, cursor] = [Math.min(knownUs(), toUs), Math.min(cursorUs, toUs)];
      const times = { from: fromUs, span: toUs - fromUs, known, cursor };
      const text = Object.entries(times)
        .map(([name, us]) => `--${name}:${us / SECOND_US}`)
        .join(';');
      if (text !== written) setStyle(plot.current, text);
      written = text;
    };
    write();
    return onTick(write);
  }, [plot, data]);
}

function setStyle(element: HTMLElement | null, cssText: string): void {
  if (element !== null) element.style.cssText = cssText;
}

function scaleOf(t: T, data: TimelineData, widthEm: number): AxisScale {
  const { cursorUs } = runClock();
  const view = viewAt(data, cursorUs, knownUs());
  const originUs = data.framed?.startUs ?? 0;
  const options = { originUs, isRelative: data.framed !== null, gapPx: TICK_EM };
  const regular = timeTicks(view, widthEm, options).map(({ atUs, label }) => ({
    value: atUs,
    label,
  }));
  // The axis omits a tick that is out of range.
  const now: AxisTick = { value: cursorUs, label: t('failover.now'), look: 'now' };
  return { domain: [view.fromUs, view.toUs], ticks: [...data.marks, now, ...regular] };
}
