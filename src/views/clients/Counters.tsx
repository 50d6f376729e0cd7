import { CircleCheck, CircleDashed, CircleX } from 'lucide-react';
import { formatInteger } from '../../charts/formatQuantity.ts';
import { shardMark } from '../../charts/shardMark.ts';
import { useT } from '../../i18n/useT.ts';
import { useRun } from '../../store/run.ts';
import { lazyComponent } from '../../ui/lazy.tsx';
import { ShardSwatch } from '../../ui/ShardSwatch.tsx';
import { useIsLargeCluster } from '../large/useIsLargeCluster.ts';
import styles from './Counters.module.css';

const LargeOutcomes = lazyComponent(() =>
  import('./LargeOutcomes.tsx').then((part) => part.LargeOutcomes),
);

/** Shows totals since the start, and the result of each shard's last operation. */
export function Counters() {
  const t = useT();
  const clients = useRun((run) => run.summary?.clients);
  const isLarge = useIsLargeCluster();
  if (clients === undefined) return null;
  const rows = [
    [t('clients.countOk'), clients.ok],
    [t('clients.countErrors'), clients.errors],
    [t('clients.countTimeouts'), clients.timeouts],
    [t('clients.countMoved'), clients.moved],
    [t('clients.countAsk'), clients.ask],
  ] as const;
  return (
    <section className={styles.counters}>
      <div>
        <h2 className={styles.title}>{t('clients.counters')}</h2>
        <dl>
          {rows.map(([word, value]) => (
            <div key={word} className={styles.row}>
              <dt>{word}</dt>
              <dd>{formatInteger(value)}</dd>
            </div>
          ))}
        </dl>
      </div>
      {isLarge ? <LargeOutcomes shardOk={clients.shardOk} /> : <Shards shardOk={clients.shardOk} />}
    </section>
  );
}

function Shards({ shardOk }: { readonly shardOk: readonly number[] }) {
  const t = useT();
  const shards = useRun((run) => run.summary?.shards) ?? [];
  return (
    <div>
      <h2 className={styles.title}>{t('clients.shards')}</h2>
      <ul className={styles.shards}>
        {shards.map(({ letter }, shard) => (
          <li key={letter} className={styles.shard}>
            <ShardSwatch {...shardMark(shard)} />
            {letter}
            <ShardOutcome ok={shardOk[shard] ?? -1} />
          </li>
        ))}
      </ul>
    </div>
  );
}

function ShardOutcome({ ok }: { readonly ok: number }) {
  const t = useT();
  if (ok === 1) {
    return (
      <span className={styles.ok}>
        <CircleCheck size={14} aria-hidden /> {t('clients.shardOk')}
      </span>
    );
  }
  if (ok === 0) {
    return (
      <span className={styles.failed}>
        <CircleX size={14} aria-hidden /> {t('clients.shardFailed')}
      </span>
    );
  }
  return (
    <span className={styles.none}>
      <CircleDashed size={14} aria-hidden /> {t('clients.shardNone')}
    </span>
  );
}
