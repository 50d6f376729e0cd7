import { ArrowLeftToLine, ArrowRightToLine } from 'lucide-react';
import { useEffect, useRef, useState, type KeyboardEvent } from 'react';
import { eventAtTime } from '../../charts/timeline/eventAtTime.ts';
import { eventSeverity } from '../../charts/timeline/eventSeverity.ts';
import { indexOfSeq, nextOnPath } from '../../charts/timeline/traceChain.ts';
import { useT } from '../shared/language/useT.ts';
import type { TraceEvent } from '../../../model/protocol/Trace.ts';
import { allowedNow } from '../../store/challenge/rules.ts';
import { selectionStore, useSelection } from '../../store/selection.ts';
import { traceStore, useTrace } from '../../store/trace.ts';
import { IconButton } from '../../ui/IconButton.tsx';
import { useMedia } from '../../ui/useMedia.ts';
import styles from './EventList.module.css';
import { causeOf, chooseEvent, seekToChosen, toCause, toEffect } from './followCauses.ts';
import { timeSince } from './origin.ts';
import { scrollRowIntoView, useFollowedRow } from '../../ui/useFollowedRow.ts';
import { useWindowedRows } from '../../ui/useWindowedRows.ts';
import { useListedEvents } from './useListedEvents.ts';
import { useRunWords } from './useRunWords.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useRun, useSession, useWorkspace } from '../../store/session/context.ts';

const ROW_PX = 22;
/**
 * Row height on a phone, where each event gets two lines. Few descriptions fit on one line there,
 * and touch targets need the extra height.
 */
const TWO_LINES_PX = 36;

/** The run's events as a filterable text list. Only the visible rows are rendered. */
export function EventList() {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const words = useRunWords();
  const [filter, setFilter] = useState('');
  const [hasQuiet, setQuiet] = useState(false);
  const epoch = useTrace((trace) => trace.epoch);
  const hasDropped = useTrace(({ list, version }) => version >= 0 && list.droppedBefore > 0);
  const chosen = useSelection((selection) => selection.event);
  const { events, textOf } = useListedEvents(filter, hasQuiet, words);
  const rowPx = useMedia('(max-width: 600px)') ? TWO_LINES_PX : ROW_PX;
  const box = useRef<HTMLDivElement>(null);
  const rows = useWindowedRows(box, events.length, rowPx);
  const chosenAt = chosen === null ? -1 : indexOfSeq(events, chosen);
  const newestAt = useRun(({ transport }) => eventAtTime(events, transport.nowUs));
  useFollowedRow(box, chosenAt < 0 ? newestAt : -1, rowPx, epoch);
  useEffect(() => {
    if (chosenAt >= 0) scrollRowIntoView(box.current, chosenAt * rowPx, rowPx);
  }, [chosenAt, rowPx]);
  return (
    <div className={styles.list}>
      <div className={styles.head}>
        <input
          type="search"
          className={styles.filter}
          value={filter}
          aria-label={t('timeline.eventsFilter')}
          placeholder={t('timeline.eventsFilterHint')}
          onChange={(event) => setFilter(event.target.value)}
        />
        <CauseButtons chosen={chosen} />
        <label className={styles.quiet}>
          <input type="checkbox" checked={hasQuiet} onChange={() => setQuiet(!hasQuiet)} />
          {t('timeline.eventsQuiet')}
        </label>
        <span className={styles.count}>{t('timeline.eventsOf', { count: events.length })}</span>
      </div>
      {hasDropped && <p className={styles.note}>{t('timeline.eventsDropped')}</p>}
      {events.length === 0 && (
        <p className={styles.note}>
          {t(
            filter === '' && allowedNow(workspace) === undefined
              ? 'timeline.empty'
              : 'timeline.eventsNone',
          )}
        </p>
      )}
      <div
        ref={box}
        role="presentation"
        className={styles.scroll}
        onKeyDown={(pressed) => onListKey(session, pressed, events)}
      >
        <ul style={{ height: events.length * rowPx }} aria-label={t('timeline.events')}>
          {events.slice(rows.first, rows.last).map((event, at) => (
            <EventRow
              key={event.seq}
              event={event}
              place={{ at: rows.first + at, of: events.length, rowPx }}
              isChosen={event.seq === chosen}
              isAhead={rows.first + at > newestAt}
              isReachable={event.seq === chosen || (chosenAt < 0 && at === 0)}
              time={timeSince(session, event.atUs)}
              text={textOf(event)}
            />
          ))}
        </ul>
      </div>
    </div>
  );
}

function CauseButtons({ chosen }: { readonly chosen: number | null }) {
  const session = useSession();
  const t = useT();
  const { events } = traceStore.get(session).list;
  return (
    <>
      <IconButton
        icon={<ArrowLeftToLine size={16} />}
        label={t('timeline.toCause')}
        keys="["
        whyNot={chosen === null || causeOf(session, chosen) ? null : t('timeline.noCause')}
        onClick={() => toCause(session)}
      />
      <IconButton
        icon={<ArrowRightToLine size={16} />}
        label={t('timeline.toEffect')}
        keys="]"
        whyNot={chosen === null || nextOnPath(events, chosen) ? null : t('timeline.noEffect')}
        onClick={() => toEffect(session)}
      />
    </>
  );
}

interface EventRowProps {
  readonly event: TraceEvent;
  readonly place: { readonly at: number; readonly of: number; readonly rowPx: number };
  readonly isChosen: boolean;
  /** Whether the event is after the currently displayed time. */
  readonly isAhead: boolean;
  /** Whether this row is the list's single tab stop. The arrow keys reach the other rows. */
  readonly isReachable: boolean;
  readonly time: string;
  readonly text: string;
}

function EventRow(props: EventRowProps) {
  const session = useSession();
  const { event, place, isChosen, isAhead, isReachable, time, text } = props;
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    const isNear = button.current?.closest('ul')?.contains(document.activeElement) ?? false;
    if (isChosen && isNear) button.current?.focus({ preventScroll: true });
  }, [isChosen]);
  return (
    <li
      className={styles.item}
      aria-posinset={place.at + 1}
      aria-setsize={place.of}
      style={{ height: place.rowPx, transform: `translateY(${place.at * place.rowPx}px)` }}
    >
      <button
        ref={button}
        type="button"
        className={styles.row}
        data-severity={eventSeverity(event)}
        data-ahead={isAhead || undefined}
        aria-current={isChosen || undefined}
        tabIndex={isReachable ? 0 : -1}
        title={text}
        onClick={() => chooseEvent(session, event)}
        onDoubleClick={() => seekToChosen(session)}
      >
        <span className={styles.time}>{time}</span>
        <span className={styles.text}>{text}</span>
      </button>
    </li>
  );
}

/**
 * Up and down move through the filtered list, and Enter seeks to the selected event. Other keys go
 * to the timeline.
 */
function onListKey(
  session: RunSession,
  pressed: KeyboardEvent,
  events: readonly TraceEvent[],
): void {
  const isOnChosen = pressed.target instanceof HTMLElement && pressed.target.ariaCurrent === 'true';
  if (pressed.key === 'Enter' && isOnChosen) {
    pressed.preventDefault();
    return seekToChosen(session);
  }
  const by = pressed.key === 'ArrowDown' ? 1 : pressed.key === 'ArrowUp' ? -1 : 0;
  if (by === 0) return;
  pressed.preventDefault();
  pressed.stopPropagation();
  const { event } = selectionStore.get(session);
  const at = events.findIndex((one) => one.seq === event);
  const next = events[Math.min(events.length - 1, Math.max(0, at + by))];
  if (next !== undefined) chooseEvent(session, next);
}
