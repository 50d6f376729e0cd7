import { useCallback, useEffect, useRef, type ReactNode, type RefObject } from 'react';
import { formatClock, formatDelta } from '../../../model/base/formatTime.ts';
import { groupMarks } from '../../charts/time/groupMarks.ts';
import { NEXT_MS, type AxisScale, type AxisTick } from '../../charts/time/placeTicks.ts';
import { spanUs } from '../../charts/time/TimeView.ts';
import { timeTicks } from '../../charts/time/timeTicks.ts';
import { useT, type T } from '../shared/language/useT.ts';
import { countFaults } from './failover/axisMarks.ts';
import { isRunCovered } from '../../store/isRunCovered.ts';
import { selectionStore } from '../../store/selection.ts';
import { isMotionReduced } from '../../store/settings.ts';
import { cursorStore } from '../../store/time/cursor.ts';
import { runClock } from '../../store/time/runClock.ts';
import { DrawnSlider } from '../../ui/DrawnSlider.tsx';
import { useWidthEm } from '../../ui/useSize.ts';
import { TimeAxis } from '../shared/chart/TimeAxis.tsx';
import { useAnnouncedCursor } from '../shared/chart/useAnnouncedCursor.ts';
import { currentView, reveal, viewAfter } from './camera.ts';
import { MomentDots } from './MomentMarks.tsx';
import { chosenChain, originMoment } from './origin.ts';
import type { TimelineData, TimelineLook } from './readTimeline.ts';
import styles from './Timeline.module.css';
import { onTimelineKey, scrubTo } from './timelineKeys.ts';
import { Tracks } from './Tracks.tsx';
import { useGestures } from './useGestures.ts';
import { useMovingView } from './useMovingView.ts';
import { useTooltip } from './useTooltip.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useSession } from '../../store/session/context.ts';

/** The minimum distance between two regular ticks. */
const TICK_EM = 7;

/** A blank label keeps the ticks' labels away from the cursor's knob. */
const KNOB = '\u00a0';

interface PlotProps {
  readonly data: TimelineData;
  readonly look: TimelineLook;
  /** Receives the element that contains the axis and the tracks. */
  readonly plot: RefObject<HTMLDivElement | null>;
}

/** The axis and the tracks. Outside a lesson they are one slider, which moves the page in time. */
export function Plot({ data, look, plot }: PlotProps) {
  const session = useSession();
  const t = useT();
  const area = useRef<HTMLDivElement>(null);
  const widthEm = useWidthEm(area);
  useMovingView(plot, data);
  const scale = useCallback(
    (axisEm: number) => scaleOf(session, t, data, axisEm, look),
    [session, t, data, look],
  );
  const drawing = (
    <div ref={plot} className={styles.plot}>
      <div ref={area} className={styles.area}>
        <TimeAxis className={styles.axis} scale={scale} isLive hasGrid />
        {look === 'full' && <MomentDots widthEm={widthEm} />}
      </div>
      <Tracks data={data} look={look} widthEm={widthEm} />
    </div>
  );
  return look === 'lesson' ? drawing : <Scrubber area={area}>{drawing}</Scrubber>;
}

interface ScrubberProps {
  /** The element that covers the visible time range. */
  readonly area: RefObject<HTMLElement | null>;
  readonly children: ReactNode;
}

function Scrubber({ area, children }: ScrubberProps) {
  const session = useSession();
  const t = useT();
  const slider = useRef<HTMLInputElement>(null);
  const surface = useRef<HTMLDivElement>(null);
  const tip = useRef<HTMLDivElement>(null);
  useAnnouncedCursor(slider);
  useGestures(surface, area);
  useTooltip(surface, tip);
  useEffect(() => revealSelectedEvents(session), [session]);
  return (
    <DrawnSlider
      className={styles.scrubber}
      inputRef={slider}
      label={t('failover.cursor')}
      help={t('timeline.scrubberHelp')}
      min={0}
      max={0}
      value={0}
      valueText=""
      onValue={(ms) => scrubTo(session, ms * 1_000)}
      onKey={(event) => onTimelineKey(session, event)}
    >
      <div ref={surface} className={styles.surface}>
        {children}
        <div ref={tip} className={styles.tip} hidden />
      </div>
    </DrawnSlider>
  );
}

/** Brings each event into view that the user selects, here or in another panel. */
function revealSelectedEvents(session: RunSession): () => void {
  const show = (): void => {
    const chain = chosenChain(session);
    const root = chain[0];
    const last = chain.at(-1);
    if (root !== undefined && last !== undefined) reveal(session, root.atUs, last.atUs);
  };
  show();
  return selectionStore.subscribe(session, ({ event }, previous) => {
    if (event !== previous.event) show();
  });
}

/**
 * Times count from the framed failover or rollout, as its marks do. Without one, they count from the
 * selected event's fault, and otherwise from the start.
 */
function scaleOf(
  session: RunSession,
  t: T,
  { framed, marks }: TimelineData,
  widthEm: number,
  look: TimelineLook,
): AxisScale {
  const view = currentView(session);
  const { cursorUs, headUs } = runClock(session);
  const { hoverAtUs } = cursorStore.get(session);
  const originUs = framed?.startUs ?? originMoment(session);
  const stepUs = spanUs(view) < 200_000 ? 10 : 1_000;
  const timeOf = (atUs: number): string =>
    originUs === null ? formatClock(atUs, stepUs) : formatDelta(atUs - originUs, stepUs);
  const options = {
    originUs: originUs ?? 0,
    isRelative: originUs !== null,
    gapPx: look === 'player' ? 1.6 * TICK_EM : TICK_EM,
  };
  const domain = [view.fromUs, view.toUs] as const;
  // The clock beside the player gives the cursor's time.
  const isPlain = look !== 'full' && look !== 'lesson';
  const time = headUs - cursorUs > 1 ? timeOf(cursorUs) : t('failover.now');
  // A cursor that has left a framed failover waits at the edge.
  const isBeyond = cursorUs > view.toUs && framed !== null && look !== 'lesson';
  const cursor: AxisTick = isBeyond
    ? { value: view.toUs, label: look === 'bar' ? '' : t('failover.nowLater'), look: 'now' }
    : { value: cursorUs, label: isPlain ? KNOB : time, look: 'now' };
  const motion = isBeyond ? {} : motionOf(session, cursorUs);
  if (look === 'bar') return { domain, ticks: [cursor], ...motion };
  const regular =
    isPlain && framed === null && marks.length === 0 ? [] : timeTicks(view, widthEm, options);
  // The axis omits a tick that is out of range.
  const ticks: readonly AxisTick[] = [
    ...(hoverAtUs === null ? [] : [{ value: hoverAtUs, label: timeOf(hoverAtUs) }]),
    ...groupMarks(marks, view, widthEm, (faults, repairs) => countFaults(t, faults, repairs)),
    cursor,
    ...regular.map((tick) => ({ value: tick.atUs, label: tick.label })),
  ];
  return { domain, ticks, ...motion };
}

/** The axis moves by itself between two frames, if the run plays at a known speed. */
function motionOf(session: RunSession, cursorUs: number): Pick<AxisScale, 'next'> {
  const { playing, speed, behind, seeking } = session.state.transport;
  const isDragged = cursorStore.get(session).atUs !== null;
  if (!playing || speed === 0 || behind || seeking || isDragged || isRunCovered()) return {};
  if (isMotionReduced()) return {};
  const aheadUs = speed * NEXT_MS * 1_000;
  const { fromUs, toUs } = viewAfter(session, aheadUs);
  return { next: { domain: [fromUs, toUs], now: cursorUs + aheadUs } };
}
