import { failoversOf } from '../../../../model/protocol/failover/episodeSources.ts';
import type { LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import { membersOf } from '../../../charts/large/shardMembers.ts';
import { useT } from '../../shared/language/useT.ts';
import { useSelection } from '../../../store/selection.ts';
import { useClusterStatus } from '../../shared/largeCluster/largeClusterNow.ts';
import styles from './LargePicture.module.css';
import { describeNodes, describeShard } from './detailWords.ts';
import { currentFailover } from '../../../../analysis/runs/headline/currentFailover.ts';
import { useRun } from '../../../store/session/context.ts';

/** Describes the status of the selected node's shard, or else of the latest failover's shard. */
export function ShardDetail({ cluster }: { readonly cluster: LargeCluster }) {
  const t = useT();
  const status = useClusterStatus();
  const group = useSelection((selection) => selection.group);
  const isActualState = useSelection(({ seenBy }) => seenBy < 0);
  const failed = useRun(({ summary }) => currentFailover(failoversOf(summary))?.master);
  const [selected = failed] = group;
  if (status === null || selected === undefined)
    return <p className={styles.detail}>{t('large.hint')}</p>;
  const members = membersOf(cluster, status, selected);
  const isOneShard = group.every((node) => members.includes(node));
  const { head, why, isRed } = isOneShard
    ? describeShard(t, cluster, status, selected)
    : describeNodes(t, cluster, group);
  return (
    <section className={styles.detail} aria-label={t('large.detail')}>
      {(isActualState || !isOneShard) && (
        <p>
          <b data-tone={isRed ? 'failed' : undefined}>{head}</b> <span>{why}</span>
        </p>
      )}
    </section>
  );
}
