import { useEffect } from 'react';
import { useT } from '../../i18n/useT.ts';
import { onFrame } from '../../store/link/frameLoop.ts';
import { useRun } from '../../store/run.ts';
import { sampleFlying, useFlying } from './flyingMessages.ts';
import { isListed } from './Message.ts';
import { useMessageFilter } from './messageFilter.ts';
import { MessageRow } from './MessageRow.tsx';
import styles from './Messages.module.css';
import type { MessageWords } from './useMessageWords.ts';

/** Maximum number of rows. Further messages are only counted. */
const SHOWN_MAX = 100;

/** Lists the messages in flight while the run is paused or slow enough to see them. */
export function FlyingMessages({ words }: { readonly words: MessageWords }) {
  const t = useT();
  const filter = useMessageFilter();
  const inFlight = useFlying();
  useEffect(() => onFrame(sampleFlying), []);
  const isLive = useRun((run) => run.isLive);
  const messages = inFlight.messages.filter((message) => isListed(message, filter));
  const more = messages.length - SHOWN_MAX;
  return (
    <div className={styles.flying}>
      <h2 className={styles.title}>{t('messages.flying')}</h2>
      {messages.length === 0 && (
        <p className={styles.note}>
          {inFlight.isTooFast
            ? t(isLive ? 'messages.tooFastLive' : 'messages.tooFast')
            : t('messages.noneFlying')}
        </p>
      )}
      <ul aria-label={t('messages.flying')}>
        {messages.slice(0, SHOWN_MAX).map((message, at) => (
          <MessageRow
            key={at}
            message={message}
            words={words}
            isNext={inFlight.hasNext && message === inFlight.messages[0]}
            isReachable={at === 0}
          />
        ))}
      </ul>
      {more > 0 && <p className={styles.note}>{t('messages.more', { count: more })}</p>}
    </div>
  );
}
