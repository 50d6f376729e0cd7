import type { KeyboardEvent } from 'react';
import { useT } from '../../i18n/useT.ts';
import { ArrivedMessages } from './ArrivedMessages.tsx';
import { FlyingMessages } from './FlyingMessages.tsx';
import { MessageChoice } from './MessageChoice.tsx';
import styles from './Messages.module.css';
import { useMessageWords } from './useMessageWords.ts';

/** Lists messages like a packet capture: delivered messages above, messages in flight below. */
export function Messages() {
  const t = useT();
  const words = useMessageWords();
  return (
    <section className={styles.messages} aria-label={t('messages.title')}>
      <MessageChoice />
      <div role="presentation" className={styles.lists} onKeyDown={walk}>
        <ArrivedMessages words={words} />
        <FlyingMessages words={words} />
      </div>
    </section>
  );
}

/** The up and down keys move between rows, across both lists. */
function walk(event: KeyboardEvent<HTMLElement>): void {
  const by = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
  if (by === 0) return;
  event.preventDefault();
  const rows = [...event.currentTarget.querySelectorAll('button')];
  rows[rows.findIndex((row) => row === document.activeElement) + by]?.focus();
}
