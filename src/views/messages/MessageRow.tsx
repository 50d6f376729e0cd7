import type { CSSProperties } from 'react';
import { formatClock } from '../../charts/time/formatTime.ts';
import { useT } from '../../i18n/useT.ts';
import { CLIENT_END } from '../../protocol/Frame.ts';
import { endSeek, seek } from '../../store/time/seek.ts';
import { selectEvent, selectGroup } from '../../store/selection.ts';
import { groupOf, type Message } from './Message.ts';
import styles from './MessageRow.module.css';
import type { MessageWords } from './useMessageWords.ts';

interface MessageRowProps {
  readonly message: Message;
  readonly words: MessageWords;
  readonly isNext?: boolean;
  readonly isChosen?: boolean;
  /** Whether the message arrives after the currently displayed time. */
  readonly isAhead?: boolean;
  /** Whether this row is the list's single tab stop. The arrow keys reach the other rows. */
  readonly isReachable: boolean;
  readonly place?: { readonly at: number; readonly of: number };
  readonly style?: CSSProperties;
}

/** Shows a message's time, sender, receiver, name and content. */
export function MessageRow(props: MessageRowProps) {
  const { message, words, isNext, isChosen, isAhead, isReachable, place, style } = props;
  const t = useT();
  const [from, to] = [words.nameOf(message.from), words.nameOf(message.to)];
  return (
    <li
      className={styles.item}
      style={style}
      {...(place ? { 'aria-posinset': place.at + 1, 'aria-setsize': place.of } : {})}
    >
      <button
        type="button"
        className={styles.row}
        data-group={groupOf(message.kind)}
        data-bad={message.about >= 0 || undefined}
        data-ahead={isAhead || undefined}
        aria-current={isChosen || undefined}
        tabIndex={isReachable ? 0 : -1}
        onClick={() => goTo(message)}
      >
        <span className={styles.time}>
          {message.event === null ? isNext && t('messages.next') : formatClock(message.event.atUs)}
        </span>
        <span className={styles.way}>
          <span aria-hidden>{`${from} → ${to}`}</span>
          <span className="visually-hidden">{t('messages.way', { from, to })}</span>
        </span>
        <span className={styles.kind}>{words.kindOf(message)}</span>
        <span className={styles.says}>{words.saysOf(message)}</span>
      </button>
    </li>
  );
}

/** Selects both endpoints and, if the message has arrived, seeks to its arrival. */
function goTo({ from, to, event }: Message): void {
  selectGroup([from, to].filter((end) => end !== CLIENT_END));
  if (event === null) return;
  selectEvent(event.seq);
  seek(event.atUs);
  endSeek();
}
