import type { ReactNode } from 'react';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import type { ReplicationSource } from '../../../../model/protocol/replication/CatchUpView.ts';
import type { NodeSummary } from '../../../../model/protocol/Summary.ts';
import { CARD_START } from '../../../charts/replication/layoutBacklog.ts';
import { useT } from '../../shared/language/useT.ts';
import { DiagramCard } from '../diagram/DiagramCard.tsx';
import styles from './Backlog.module.css';
import { describeGap, describeStatus, verdictOf } from './describeReplica.ts';
import { ReplicaLink } from './ReplicaLink.tsx';
import { placesOf, Stream } from './Stream.tsx';
import { WindowTitle } from './WindowTitle.tsx';

interface BacklogDrawingProps {
  readonly source: ReplicationSource;
  readonly nodes: readonly NodeSummary[];
  /** Whether an open prediction hides the kind of sync that each replica would get. */
  readonly hidesVerdicts?: boolean;
  /** A card to the left of the master's. */
  readonly client?: ReactNode;
  /** Further contents of a node's card. */
  readonly noteOf?: (node: number) => ReactNode;
}

/** A master's backlog as a window over its replication stream, above its replicas and their links. */
export function BacklogDrawing(props: BacklogDrawingProps): ReactNode {
  const t = useT();
  const { source, nodes, hidesVerdicts, client, noteOf } = props;
  const { node, stream, replicas, isReplica } = source;
  const nameOf = (one: number): string => nodes[one]?.name ?? '?';
  const master = nameOf(node);
  const stopped = t(node < 0 ? 'backlog.noServer' : 'backlog.state_down');
  return (
    <div className={styles.drawing} style={placesOf(CARD_START)} data-testid="backlog">
      <div className={styles.top}>
        {client}
        <DiagramCard
          className={styles.source}
          name={nameOf(node)}
          role={t(isReplica ? 'backlog.chained' : 'backlog.master')}
          status={stream ? t('backlog.offset', { offset: formatInteger(stream.offset) }) : stopped}
          look={stream === null ? 'down' : isReplica ? 'replica' : 'master'}
          shard={nodes[node]?.originalShard ?? -1}
        >
          {noteOf?.(node)}
          {!stream && node >= 0 && <p>{t('backlog.sourceDown', { master })}</p>}
          {stream && replicas.length === 0 && <p>{t('backlog.noReplica', { master })}</p>}
          {stream && <WindowTitle stream={stream} />}
        </DiagramCard>
      </div>
      <div className={styles.trunk} data-linked={replicas.length > 0}>
        {stream && <Stream {...{ stream, replicas, nameOf }} />}
      </div>
      {replicas.map((replica) => {
        const verdict = hidesVerdicts ? null : verdictOf(replica);
        const isRunning = replica.state !== 'down';
        return (
          <div key={replica.node} className={styles.replica}>
            <DiagramCard
              name={nameOf(replica.node)}
              role={node < 0 ? t('backlog.replica') : t('backlog.replicaOf', { master })}
              status={describeStatus(replica, t)}
              look={isRunning ? 'replica' : 'down'}
              shard={nodes[replica.node]?.originalShard ?? -1}
              testId="backlog-replica"
            >
              {verdict && <strong data-verdict={verdict}>{t(`backlog.sync_${verdict}`)}</strong>}
              <p>{describeGap(replica, stream, master, t)}</p>
              {noteOf?.(replica.node)}
            </DiagramCard>
            <ReplicaLink replica={replica} />
          </div>
        );
      })}
    </div>
  );
}
