import { useRef } from 'react';
import type { KeyboardEvent, PointerEvent } from 'react';
import { SeverityTrack } from '../../charts/timeline/SeverityTrack.ts';
import { useT } from '../../i18n/useT.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import { onFrame } from '../../store/link/frameLoop.ts';
import { runStore } from '../../store/run.ts';
import { runClock } from '../../store/time/runClock.ts';
import { endSeek, seek } from '../../store/time/seek.ts';
import { traceStore } from '../../store/trace.ts';
import { DrawnSlider } from '../../ui/DrawnSlider.tsx';
import { LiveCanvas } from '../../ui/LiveCanvas.tsx';
import type { Surface } from '../../ui/LiveCanvas.tsx';
import { centreOn, currentView } from './camera.ts';
import { drawMinimap } from './drawMinimap.ts';
import { pointedUs, steppedUs } from './overviewTime.ts';
import styles from './TimelineMinimap.module.css';
import { useAnnouncedCursor } from '../chart/useAnnouncedCursor.ts';

/**
 * A thin strip that shows the whole run: where events happened, and which part the timeline shows.
 * Clicking, dragging or pressing keys moves the time cursor, and the timeline follows.
 */
export function TimelineMinimap() {
  const t = useT();
  const slider = useRef<HTMLInputElement>(null);
  useAnnouncedCursor(slider);
  const onPointer = (event: PointerEvent<HTMLDivElement>): void => {
    if (event.buttons !== 1) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    const { left, width } = event.currentTarget.getBoundingClientRect();
    goTo(pointedUs(event.clientX - left, width, runClock().headUs));
  };
  return (
    <DrawnSlider
      className={styles.minimap}
      inputRef={slider}
      label={t('timeline.minimap')}
      help={t('timeline.minimapHelp')}
      min={0}
      max={0}
      value={0}
      valueText=""
      onValue={(ms) => goTo(ms * 1_000)}
      onKey={onKey}
    >
      <div
        className={styles.surface}
        title={t('timeline.minimapHelp')}
        onPointerDown={onPointer}
        onPointerMove={onPointer}
        onPointerUp={endSeek}
        onPointerCancel={endSeek}
      >
        <LiveCanvas className={styles.canvas} subscribe={onFrame} stamp={stamp} draw={draw} />
      </div>
    </DrawnSlider>
  );
}

function goTo(atUs: number): void {
  seek(atUs);
  centreOn(atUs);
}

function onKey(event: KeyboardEvent): boolean {
  const { cursorUs, headUs } = runClock();
  const atUs = steppedUs(event, cursorUs, headUs);
  if (atUs !== null) goTo(atUs);
  return atUs !== null;
}

let severities = new SeverityTrack();
let readFor = '';
/** Number of trace events read so far, including those that the trace list has since dropped. */
let read = 0;

/**
 * Returns the up-to-date record of event severities over time. A long run drops its oldest events,
 * but their marks stay on the minimap.
 */
function severitiesNow(): SeverityTrack {
  const { list, epoch } = traceStore.getState();
  const wanted = `${runStore.getState().generation}/${epoch}`;
  if (wanted !== readFor) [severities, readFor, read] = [new SeverityTrack(), wanted, list.dropped];
  for (let at = Math.max(0, read - list.dropped); at < list.events.length; at++)
    severities.add(list.events[at] as TraceEvent);
  read = list.dropped + list.events.length;
  return severities;
}

function stamp(): string {
  const { fromUs, toUs } = currentView();
  const { cursorUs, headUs } = runClock();
  return `${traceStore.getState().version}/${fromUs}/${toUs}/${cursorUs}/${headUs}`;
}

function draw(surface: Surface): void {
  const { cursorUs, headUs } = runClock();
  const bins = severitiesNow().bins(headUs, Math.max(1, Math.floor(surface.width / 2)));
  drawMinimap(surface, { bins, view: currentView(), cursorUs, headUs });
}
