/**
 * Writes the visible time range and the current time, in seconds, to the CSS properties that position
 * the bars. Each write lays the rows out again, so it is skipped unless a bar would visibly move.
 */
import { useLayoutEffect, useRef, type RefObject } from 'react';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { spanUs } from '../../charts/time/TimeView.ts';
import { onTick } from '../../store/link/frameLoop.ts';
import { preferSmoothMotion } from '../../store/link/smoothMotion.ts';
import { futureStore } from '../../store/time/future.ts';
import { runClock } from '../../store/time/runClock.ts';
import { isPast } from '../../store/time/toNow.ts';
import { currentView, knownUs, setFraming } from './camera.ts';
import type { TimelineData } from './readTimeline.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useSession, useWorkspace } from '../../store/session/context.ts';

type Times = Readonly<
  Record<'from' | 'span' | 'known' | 'cursor' | 'future-from' | 'future-known', number>
>;

/** A movement by less than this share of the width is less than a pixel. */
const UNSEEN_SHARE = 1 / 4_000;

export function useMovingView(plot: RefObject<HTMLElement | null>, data: TimelineData): void {
  const session = useSession();
  const workspace = useWorkspace();
  const written = useRef<Times>(null);
  useLayoutEffect(() => {
    const element = plot.current;
    if (element === null) return undefined;
    const update = (): void => {
      const times = readTimes(session);
      if (written.current && movement(element, written.current, times) < UNSEEN_SHARE) return;
      write(element, times);
      written.current = times;
      preferSmoothMotion(workspace);
    };
    setFraming(session, data);
    update();
    return onTick(workspace, update);
  }, [session, workspace, plot, data]);
}

function readTimes(session: RunSession): Times {
  const view = currentView(session);
  const endUs = knownUs(session);
  const { shown } = futureStore.get(session);
  const { cursorUs, nowUs } = runClock(session);
  const isPresent = cursorUs === nowUs && !isPast(session.state);
  return {
    from: view.fromUs / SECOND_US,
    span: spanUs(view) / SECOND_US,
    known: Math.min(endUs, view.toUs) / SECOND_US,
    // A summary can be ahead of the newest frame, which is not a rewind.
    cursor: Math.min(isPresent ? endUs : cursorUs, view.toUs) / SECOND_US,
    'future-from': shown === null ? 0 : (view.fromUs - (endUs - shown.atUs)) / SECOND_US,
    'future-known': shown === null ? 0 : (shown.atUs + shown.forUs) / SECOND_US,
  };
}

function write(plot: HTMLElement, times: Times): void {
  plot.style.cssText = Object.entries(times)
    .map(([name, seconds]) => `--${name}:${seconds}`)
    .join(';');
}

/** Returns the furthest that anything in the rows would move, as a share of their width. */
function movement(plot: HTMLElement, written: Times, times: Times): number {
  const shift = (name: 'known' | 'cursor'): number =>
    Math.abs(
      (times[name] - times.from) / times.span - (written[name] - written.from) / written.span,
    );
  const change = (name: keyof Times): number => Math.abs(times[name] - written[name]) / times.span;
  const scroll = change('from') > 0 && hasEdgeIn(plot, written, times) ? change('from') : 0;
  const future = Math.max(change('future-from'), change('future-known'));
  return Math.max(shift('known'), shift('cursor'), change('span'), future, scroll);
}

/** Whether a bar starts or ends in either range or between them. Other bars look the same in both. */
function hasEdgeIn(plot: HTMLElement, one: Times, other: Times): boolean {
  const from = Math.min(one.from, other.from);
  const to = Math.max(one.from + one.span, other.from + other.span);
  return Array.from(plot.querySelectorAll<HTMLElement>('[style*="--start"]')).some(({ style }) =>
    ['--start', '--end'].some((edge) => {
      const seconds = Number(style.getPropertyValue(edge));
      return seconds >= from && seconds <= to;
    }),
  );
}
