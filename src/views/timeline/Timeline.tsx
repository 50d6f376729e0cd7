import { useRef, useState } from 'react';
import type { KeyboardEvent } from 'react';
import { EmptyState } from '../../ui/EmptyState.tsx';
import { useT } from '../../i18n/useT.ts';
import { useRun } from '../../store/run.ts';
import { EventList } from './EventList.tsx';
import styles from './Timeline.module.css';
import { TimelineMinimap } from './TimelineMinimap.tsx';
import { onTimelineKey } from './timelineKeys.ts';
import { TimelinePlot } from './TimelinePlot.tsx';
import { TimelineToolbar } from './TimelineToolbar.tsx';
import { useRunWords } from './useRunWords.ts';

/**
 * The timeline panel. It shows node roles, failure flags and client results over time. Its cursor
 * sets the displayed time for the whole page.
 */
export function Timeline() {
  const t = useT();
  const words = useRunWords();
  const isOpen = useRun((run) => run.summary !== null);
  const [isListing, setListing] = useState(false);
  const chart = useRef<HTMLDivElement>(null);
  if (!isOpen) return <EmptyState>{t('timeline.empty')}</EmptyState>;
  return (
    <section className={styles.timeline} aria-label={t('timeline.title')}>
      <div role="presentation" className={styles.keys} onKeyDown={onKeyDown}>
        <TimelineToolbar words={words} isListing={isListing} onList={setListing} chart={chart} />
        <TimelineMinimap />
        <div className={styles.body}>
          <TimelinePlot words={words} box={chart} />
          {isListing && <EventList words={words} />}
        </div>
      </div>
    </section>
  );
}

/**
 * The panel's key handler. It ignores keys that are typed into the filter field, and Enter on a
 * focused button.
 */
function onKeyDown(event: KeyboardEvent): void {
  const { target, key } = event;
  const isTyping = target instanceof HTMLInputElement && target.type !== 'range';
  const isPressing = target instanceof HTMLButtonElement && key === 'Enter';
  if (event.ctrlKey || event.metaKey || event.altKey || isTyping || isPressing) return;
  if (!onTimelineKey(event)) return;
  event.preventDefault();
  event.stopPropagation();
}
