import { NodeFields } from '../../../charts/large/NodeFields.ts';
import {
  BEHIND_US,
  REPLICA_STATES,
  groupReplicas,
} from '../../../charts/replication/groupReplicas.ts';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import { NodeField } from '../../../../model/protocol/Frame.ts';
import { useLargeCluster, useClusterStatus } from '../../shared/largeCluster/largeClusterNow.ts';
import { NameList } from '../../shared/largeCluster/NameList.tsx';
import { SiteTable } from '../../shared/largeCluster/SiteTable.tsx';
import { useRun, useSession } from '../../../store/session/context.ts';

const NAMED = ['behind', 'copying', 'unlinked', 'down'] as const;

/**
 * Interval, in virtual µs, at which the component re-reads the replication lag. A change in lag
 * does not trigger a render by itself.
 */
const AGAIN_US = 250_000;

/**
 * Counts a large cluster's replicas by site, and lists each replica that is out of sync and each
 * master without a replica.
 */
export function LargeReplicas() {
  const session = useSession();
  const t = useT();
  const cluster = useLargeCluster();
  const status = useClusterStatus();
  useRun(({ transport }) => Math.floor(transport.nowUs / AGAIN_US));
  const fields = session.frames.latest?.nodes;
  if (cluster === null || status === null || fields === undefined) return null;
  const nodes = new NodeFields(fields, cluster.cards.length);
  const { replicas, alone } = groupReplicas(nodes, status);
  const lagOf = (node: number): string => formatDuration(nodes.read(node, NodeField.lagUs));
  const seconds = BEHIND_US / 1_000_000;
  return (
    <div>
      <SiteTable
        cluster={cluster}
        caption={t('replication.bySite')}
        columns={REPLICA_STATES.map((state) => t(`replication.copy_${state}`, { seconds }))}
        cellsOf={({ index }) =>
          REPLICA_STATES.map(
            (state) => replicas[state].filter((node) => cluster.siteOf[node] === index).length,
          )
        }
      />
      <NameList title={t('replication.alone')} nodes={alone} />
      {NAMED.map((state) => (
        <NameList
          key={state}
          title={t(`replication.copy_${state}`, { seconds })}
          nodes={replicas[state]}
          {...(state === 'behind' ? { noteOf: lagOf } : {})}
        />
      ))}
    </div>
  );
}
