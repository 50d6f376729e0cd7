import { memo, useEffect, useMemo, useRef } from 'react';
import { formatClock } from '../../../charts/time/formatTime.ts';
import { eventAtTime } from '../../../charts/timeline/eventAtTime.ts';
import { useT } from '../../../i18n/useT.ts';
import { EVENT_WORDS } from '../../../i18n/sentinel/eventWords.table.ts';
import type { SentinelEvent } from '../../../protocol/sentinel/events.table.ts';
import type { TraceEvent } from '../../../protocol/Trace.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { useRun } from '../../../store/run.ts';
import { endSeek, seek } from '../../../store/time/seek.ts';
import { selectEvent, useSelection } from '../../../store/selection.ts';
import { useSettings } from '../../../store/settings.ts';
import { useIsSeen } from '../../../ui/useIsSeen.ts';
import { usePicked } from '../../shared/runData/usePicked.ts';
import styles from './EventFeed.module.css';
import { printEvent, SUBSCRIBED } from './printed.ts';

/**
 * Maximum number of events in the feed. Older events are available in the event list beside the
 * timeline.
 */
const EVENTS_MAX = 1_000;

/**
 * @param sentinel the Sentinel whose events to show, or null for all, each labelled with its name
 */
export function EventFeed({ sentinel }: { readonly sentinel: number | null }) {
  const t = useT();
  const nameOf = useNameOf();
  const published = usePicked(useMemo(() => publishedBy(sentinel), [sentinel]));
  const events = useMemo(() => published.slice(-EVENTS_MAX), [published]);
  const newestAt = useRun(({ transport }) => eventAtTime(events, transport.nowUs));
  const chosen = useSelection((selection) => selection.event);
  const now = useRef<HTMLLIElement>(null);
  const isFollowed = useIsSeen(now);
  useEffect(() => {
    if (isFollowed.current) now.current?.scrollIntoView({ block: 'nearest' });
  }, [newestAt, isFollowed]);
  const rowOf = (event: TraceEvent, at: number) => (
    <FeedRow
      key={event.seq}
      event={event}
      name={sentinel === null ? nameOf(event.node) : ''}
      isChosen={event.seq === chosen}
      isAhead={at > newestAt}
    />
  );
  return (
    <ul className={styles.feed} aria-label={t('sentinels.feed')}>
      <li className={styles.head}>
        <span className={styles.printed}>{SUBSCRIBED.join('\n')}</span>
      </li>
      {events.slice(0, newestAt + 1).map(rowOf)}
      <li ref={now} className={styles.now} aria-hidden />
      {events.slice(newestAt + 1).map((event) => rowOf(event, Infinity))}
    </ul>
  );
}

function publishedBy(sentinel: number | null): (event: TraceEvent) => TraceEvent | null {
  return (event) => {
    const isMeant = sentinel === null || event.node === sentinel;
    return event.kind === 'sentinel.event' && isMeant ? event : null;
  };
}

interface FeedRowProps {
  readonly event: TraceEvent;
  /** The Sentinel's name, or empty if only one Sentinel is shown. */
  readonly name: string;
  readonly isChosen: boolean;
  /** Whether the event is after the currently displayed time. */
  readonly isAhead: boolean;
}

const FeedRow = memo(function FeedRow({ event, name, isChosen, isAhead }: FeedRowProps) {
  const language = useSettings((settings) => settings.language);
  const printed = printEvent(event);
  const words = EVENT_WORDS[printed.name as SentinelEvent];
  return (
    <li className={styles.item}>
      <button
        type="button"
        className={styles.row}
        data-ahead={isAhead || undefined}
        aria-current={isChosen || undefined}
        onClick={() => goTo(event)}
      >
        <span className={styles.time}>
          {formatClock(event.atUs)}
          <b>{name}</b>
        </span>
        <span className={styles.printed}>
          {printed.before}
          <b>{printed.name}</b>
          {'"'}
          <span className={styles.meaning}>{words?.[language === 'en' ? 'en' : 'zh']}</span>
          {printed.after}
        </span>
      </button>
    </li>
  );
});

function goTo({ seq, atUs }: TraceEvent): void {
  selectEvent(seq);
  seek(atUs);
  endSeek();
}
