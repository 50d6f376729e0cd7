import { useT } from '../../i18n/useT.ts';
import { useLargeCluster, useClusterStatus } from '../large/largeClusterNow.ts';
import { NameList } from '../large/NameList.tsx';
import { SiteTable } from '../large/SiteTable.tsx';

/**
 * Shows the last operation's result for the shards of a large cluster: counts by site, and each
 * failing shard by its master's name.
 */
export function LargeOutcomes({ shardOk }: { readonly shardOk: readonly number[] }) {
  const t = useT();
  const [cluster, status] = [useLargeCluster(), useClusterStatus()];
  if (cluster === null || status === null) return null;
  const masters = status.shards.map(({ master }) => master);
  const withOutcome = (ok: number): readonly number[] =>
    masters.filter((node) => (shardOk[cluster.cards[node]?.shard ?? -1] ?? -1) === ok);
  const [served, failed, untried] = [withOutcome(1), withOutcome(0), withOutcome(-1)];
  return (
    <div>
      <SiteTable
        cluster={cluster}
        caption={t('clients.shards')}
        columns={[t('clients.shardOk'), t('clients.shardFailed'), t('clients.shardNone')]}
        cellsOf={({ index }) =>
          [served, failed, untried].map(
            (nodes) => nodes.filter((node) => cluster.siteOf[node] === index).length,
          )
        }
      />
      <NameList title={t('clients.failedAt')} nodes={failed} />
    </div>
  );
}
