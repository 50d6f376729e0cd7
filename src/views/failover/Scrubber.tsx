import { scaleLinear } from 'd3-scale';
import { useRef, type KeyboardEvent, type PointerEvent } from 'react';
import { spanUs, type TimeView } from '../../charts/time/TimeView.ts';
import { useT } from '../../i18n/useT.ts';
import { runClock } from '../../store/time/runClock.ts';
import { endSeek, seek } from '../../store/time/seek.ts';
import { DrawnSlider } from '../../ui/DrawnSlider.tsx';
import { useAnnouncedCursor } from '../chart/useAnnouncedCursor.ts';
import styles from './FailoverTimeline.module.css';
import { viewAt, type TimelineData } from './readTimeline.ts';
import { chooseTimeline } from './timelineChoice.ts';
import { knownUs } from './useTimeline.ts';

/**
 * How far each key moves the cursor, as a fraction of the visible time range. With Shift, it moves
 * five times as far.
 */
const KEY_STEPS: Readonly<Record<string, number>> = { ArrowLeft: -0.02, ArrowRight: 0.02 };

/**
 * A slider that overlays the failover timeline. Dragging it or pressing the arrow keys moves the
 * playback position for the whole page.
 */
export function Scrubber({ data }: { readonly data: TimelineData }) {
  const t = useT();
  const slider = useRef<HTMLInputElement>(null);
  useAnnouncedCursor(slider);
  const view = (): TimeView => viewAt(data, runClock().cursorUs, knownUs());
  const goTo = (atUs: number): void => {
    const { mode, framed, newestUs } = data;
    // Keep showing the same failover when the cursor moves to a time before its fault.
    chooseTimeline({ mode, episode: framed?.key ?? null, newestUs });
    seek(Math.min(atUs, runClock().headUs));
  };
  const onPointer = ({ currentTarget, clientX }: PointerEvent<HTMLElement>): void => {
    const { left, right } = currentTarget.getBoundingClientRect();
    const { fromUs, toUs } = view();
    goTo(scaleLinear([left, right], [fromUs, toUs]).clamp(true)(clientX));
  };
  const onKey = ({ key, shiftKey }: KeyboardEvent): boolean => {
    if (key === 'Home' || key === 'End') {
      goTo(key === 'Home' ? 0 : runClock().headUs);
      return true;
    }
    const step = KEY_STEPS[key];
    if (step === undefined) return false;
    const fromUs = Math.min(runClock().cursorUs, view().toUs);
    goTo(fromUs + step * (shiftKey ? 5 : 1) * spanUs(view()));
    return true;
  };
  return (
    <DrawnSlider
      className={styles.scrubber}
      inputRef={slider}
      label={t('failover.cursor')}
      help={t('failover.cursorHelp')}
      min={0}
      max={0}
      value={0}
      valueText=""
      onValue={(ms) => goTo(ms * 1_000)}
      onKey={onKey}
    >
      <div
        className={styles.surface}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId);
          // Ignore the start of a touch, because the user may be about to scroll the page.
          if (event.pointerType !== 'touch' && event.button === 0) onPointer(event);
        }}
        onPointerMove={(event) => {
          const isSideways = Math.abs(event.movementX) > Math.abs(event.movementY);
          if (event.buttons === 1 && isSideways) onPointer(event);
        }}
        onPointerUp={endSeek}
        onPointerCancel={endSeek}
      />
    </DrawnSlider>
  );
}
