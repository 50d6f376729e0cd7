import { useMemo, useRef } from 'react';
import { eventAtTime } from '../../charts/timeline/eventAtTime.ts';
import { useT } from '../../i18n/useT.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import { useRun } from '../../store/run.ts';
import { useSelection } from '../../store/selection.ts';
import { useTrace } from '../../store/trace.ts';
import { useFollowedRow } from '../../ui/useFollowedRow.ts';
import { useMedia } from '../../ui/useMedia.ts';
import { useWindowedRows } from '../../ui/useWindowedRows.ts';
import { isListed, type Message } from './Message.ts';
import { useMessageFilter, type MessageFilter } from './messageFilter.ts';
import { MessageRow } from './MessageRow.tsx';
import rowStyles from './MessageRow.module.css';
import { usePicked } from '../usePicked.ts';
import styles from './Messages.module.css';
import { tracedMessage } from './tracedMessage.ts';
import type { MessageWords } from './useMessageWords.ts';

/** The row heights, which must match MessageRow.module.css. */
const ROW_PX = 22;
const TWO_LINES_PX = 40;

/**
 * Lists every delivered message that changed a node's state, in order of arrival. Only the visible
 * rows are rendered.
 */
export function ArrivedMessages({ words }: { readonly words: MessageWords }) {
  const t = useT();
  const filter = useMessageFilter();
  const epoch = useTrace((trace) => trace.epoch);
  const messages = usePicked(useMemo(() => pickMessages(filter), [filter]));
  const events = useMemo(() => messages.map((message) => message.event), [messages]);
  const chosen = useSelection((selection) => selection.event);
  const newestAt = useRun(({ transport }) => eventAtTime(events, transport.nowUs));
  const rowPx = useMedia('(max-width: 600px)') ? TWO_LINES_PX : ROW_PX;
  const box = useRef<HTMLDivElement>(null);
  const rows = useWindowedRows(box, messages.length, rowPx);
  useFollowedRow(box, newestAt, rowPx, epoch);
  const isFiltered = filter.group !== 'all' || filter.node !== null;
  return (
    <>
      <div className={rowStyles.headings} aria-hidden>
        <span>{t('messages.columnTime')}</span>
        <span>{t('messages.columnWay')}</span>
        <span>{t('messages.columnMessage')}</span>
        <span>{t('messages.columnResult')}</span>
      </div>
      <div ref={box} className={styles.arrived}>
        {messages.length === 0 && (
          <p className={styles.note}>{t(isFiltered ? 'messages.noneMatches' : 'messages.none')}</p>
        )}
        <ul style={{ height: messages.length * rowPx }} aria-label={t('messages.arrived')}>
          {messages.slice(rows.first, rows.last).map((message, at) => (
            <MessageRow
              key={message.event.seq}
              message={message}
              words={words}
              isChosen={message.event.seq === chosen}
              isAhead={rows.first + at > newestAt}
              isReachable={at === 0}
              place={{ at: rows.first + at, of: messages.length }}
              style={{ transform: `translateY(${rows.first * rowPx}px)` }}
            />
          ))}
        </ul>
      </div>
    </>
  );
}

function pickMessages(
  filter: MessageFilter,
): (event: TraceEvent) => (Message & { readonly event: TraceEvent }) | null {
  return (event) => {
    const message = tracedMessage(event);
    return message !== null && isListed(message, filter) ? { ...message, event } : null;
  };
}
