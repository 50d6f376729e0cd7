import { memo, useEffect, useRef, useSyncExternalStore } from 'react';
import { formatDuration } from '../../../charts/time/formatTime.ts';
import { bidiIsolate } from '../../../base/bidiIsolate.ts';
import { useT, type T } from '../../../i18n/useT.ts';
import { consoleStore, type ConsoleEntry } from '../../../store/console/consoleLog.ts';
import { isLessonOpen, useLesson } from '../../../store/lesson/lesson.ts';
import { isClusterRun, useRun } from '../../../store/run.ts';
import styles from './ConsoleLog.module.css';
import { listServers } from '../../shared/labels/listServers.ts';
import { allowedNow } from '../../../store/challenge/rules.ts';

const DEBUG_REFUSED = '(error) ERR DEBUG command not allowed';

/** The commands and their replies, in a live region that screen readers announce. */
export function ConsoleLog() {
  const t = useT();
  const element = useRef<HTMLDivElement>(null);
  const isCluster = useRun(isClusterRun);
  const endpoint = useRun(({ summary }) => {
    const first = summary?.nodes[0];
    return `${first?.ip}:${first?.port}`;
  });
  const entries = useSyncExternalStore(subscribeByFrame, () => consoleStore.getState().entries);
  const isInLesson = useLesson(isLessonOpen);
  const logsIn = useRun(({ summary }) => summary?.clients.logsIn === true) && !isInLesson;
  const canStartAgain = useRun(({ isLive }) => !isLive) && !isInLesson;
  useEffect(() => {
    const box = element.current;
    if (box === null) return undefined;
    const toEnd = (): void => void (box.scrollTop = box.scrollHeight);
    // The completions below the input take their room from the log.
    const observer = new ResizeObserver(toEnd);
    observer.observe(box);
    toEnd();
    return () => observer.disconnect();
  }, [entries]);
  return (
    // The log is focusable so that keyboard users can scroll it.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <div ref={element} className={styles.log} role="log" aria-label={t('console.log')} tabIndex={0}>
      {entries.length === 0 && (
        <p className={styles.welcome}>
          {allowedNow() !== undefined
            ? t('console.welcomeChallenge')
            : isCluster
              ? t('console.welcome', { endpoint })
              : t('console.welcomeAlone')}
        </p>
      )}
      {logsIn && <p className={styles.welcome}>{t('console.loggedIn')}</p>}
      {(entries[0]?.id ?? 1) > 1 && <p className={styles.welcome}>{t('console.dropped')}</p>}
      {entries.map((entry) => (
        <Entry key={entry.id} {...{ entry, canStartAgain }} />
      ))}
    </div>
  );
}

/** A batch of replies arrives as many messages, which need only one render. */
function subscribeByFrame(listener: () => void): () => void {
  let frame = 0;
  const stop = consoleStore.subscribe(() => {
    frame ||= requestAnimationFrame(() => {
      frame = 0;
      listener();
    });
  });
  return () => {
    cancelAnimationFrame(frame);
    stop();
  };
}

interface EntryProps {
  readonly entry: ConsoleEntry;
  readonly canStartAgain: boolean;
}

const Entry = memo(function Entry({ entry, canStartAgain }: EntryProps) {
  const t = useT();
  return (
    <pre className={styles.entry} data-kind={entry.kind}>
      {entry.kind === 'prompt' && <span className={styles.prompt}>{entry.prompt}</span>}
      {textOf(t, entry)}
      {entry.kind === 'silence' && t('console.silence')}
      {entry.kind === 'help' && t('console.help')}
      {canStartAgain && entry.text.startsWith(DEBUG_REFUSED) && (
        <span className={styles.hint}>{t('console.enableDebug')}</span>
      )}
      {entry.hint && (
        <span className={styles.hint}>
          {t('console.hint', {
            subject: entry.hint.subject,
            servers: listServers(t, entry.hint.servers),
          })}
        </span>
      )}
    </pre>
  );
});

function textOf(t: T, { kind, text }: ConsoleEntry): string {
  if (kind === 'late') return t('console.late', { time: formatDuration(Number(text)) });
  // INFO ends with a carriage return, which a terminal does not show.
  return bidiIsolate(text.replace(/\r$/, ''));
}
