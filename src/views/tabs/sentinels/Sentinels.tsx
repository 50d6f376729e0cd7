import { useState } from 'react';
import { useT } from '../../../i18n/useT.ts';
import { isSentinel, isRemoved } from '../../../protocol/deployment.ts';
import { useRun } from '../../../store/run.ts';
import { Comparison } from './Comparison.tsx';
import { EventFeed } from './EventFeed.tsx';
import styles from './Sentinels.module.css';

const ALL = -1;

/** Shows the Sentinels' views side by side, and the events that they publish. */
export function Sentinels() {
  const t = useT();
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  const sentinels = cards.filter((card) => isSentinel(card) && !isRemoved(card));
  const [wanted, setWanted] = useState(ALL);
  const chosen = sentinels.find(({ index }) => index === wanted) ?? null;
  return (
    <section className={styles.sentinels} aria-label={t('sentinels.tab')}>
      <Comparison />
      <header className={styles.choice}>
        <select
          aria-label={t('sentinels.whose')}
          value={chosen?.index ?? ALL}
          onChange={({ target }) => setWanted(Number(target.value))}
        >
          <option value={ALL}>{t('sentinels.all')}</option>
          {sentinels.map(({ index, name }) => (
            <option key={index} value={index}>
              {name}
            </option>
          ))}
        </select>
        <code className={styles.command}>
          redis-cli {chosen !== null && `-h ${chosen.ip} -p ${chosen.port} `}PSUBSCRIBE '*'
        </code>
      </header>
      <EventFeed key={chosen?.index ?? ALL} sentinel={chosen?.index ?? null} />
    </section>
  );
}
