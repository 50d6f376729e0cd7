import { CircleCheck, CircleDashed, CircleX } from 'lucide-react';
import { serviceNow, type ShardService } from '../../../charts/failover/serviceNow.ts';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { useT } from '../../shared/language/useT.ts';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { hueOfShard } from '../../shared/chart/hueOf.ts';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from './Counters.module.css';

const LargeOutcomes = lazyComponent(() =>
  import('./LargeOutcomes.tsx').then((part) => part.LargeOutcomes),
);

/** Shows whether each shard serves clients now. */
export function Service() {
  const summary = useRun((run) => run.summary);
  const isLarge = useIsLargeCluster();
  if (summary === null) return null;
  const services = serviceNow(summary);
  return isLarge ? <LargeOutcomes services={services} /> : <Shards services={services} />;
}

/** Shows the totals since the start of the run. */
export function Counters() {
  const t = useT();
  const clients = useRun((run) => run.summary?.clients);
  if (clients === undefined) return null;
  const rows = [
    [t('clients.countOk'), clients.ok],
    [t('clients.countErrors'), clients.errors],
    [t('clients.countTimeouts'), clients.timeouts],
    [t('clients.countMoved'), clients.moved],
    [t('clients.countAsk'), clients.ask],
  ] as const;
  return (
    <>
      <h3>{t('clients.counters')}</h3>
      <dl>
        {rows.map(([word, value]) => (
          <div key={word} className={styles.row}>
            <dt>{word}</dt>
            <dd>{formatInteger(value)}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

function Shards({ services }: { readonly services: readonly ShardService[] }) {
  const session = useSession();
  const t = useT();
  const shards = useRun((run) => run.summary?.shards) ?? [];
  return (
    <ul className={styles.shards} aria-label={t('clients.shards')}>
      {shards
        .filter(({ nodes }) => nodes.length > 0)
        .map(({ letter, index: shard }) => (
          <li key={letter} className={styles.shard} style={hueOfShard(session, shard)}>
            <b>{letter}</b>
            <ShardOutcome service={services[shard] ?? 'unused'} />
          </li>
        ))}
    </ul>
  );
}

function ShardOutcome({ service }: { readonly service: ShardService }) {
  const t = useT();
  if (service === 'served') {
    return (
      <span className={styles.ok}>
        <CircleCheck size={14} aria-hidden /> {t('clients.shardOk')}
      </span>
    );
  }
  if (service === 'failing') {
    return (
      <span className={styles.failed}>
        <CircleX size={14} aria-hidden /> {t('clients.shardFailed')}
      </span>
    );
  }
  return (
    <span className={styles.none}>
      <CircleDashed size={14} aria-hidden />{' '}
      {t(service === 'starting' ? 'clients.starting' : 'clients.shardNone')}
    </span>
  );
}
