import type { ReactNode } from 'react';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import type {
  ReplicaProgress,
  ReplicationSource,
} from '../../../../model/protocol/replication/CatchUpView.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { selectNode } from '../../../store/selection.ts';
import {
  describeStatus,
  describeTransfer,
  kindOf,
  verdictOf,
} from '../../picture/backlog/describeReplica.ts';
import { placesOf, Stream } from '../../picture/backlog/Stream.tsx';
import { WindowTitle } from '../../picture/backlog/WindowTitle.tsx';
import { hueOfNode } from '../../shared/chart/hueOf.ts';
import { useT } from '../../shared/language/useT.ts';
import { needsAttention } from './catchUpWords.ts';
import { Explanation } from './Explanation.tsx';
import { LagChart, lineStyleOf, type LagScale } from './LagChart.tsx';
import styles from './Lane.module.css';
import { shortId } from './verdictWords.ts';
import { useSession } from '../../../store/session/context.ts';

/** The share of the width for the part of the stream that has left the backlog. */
const DROPPED_SHARE = 0.22;

interface LaneProps extends LagScale {
  readonly source: ReplicationSource;
  /** The size of the backlog that the tab's slider shows. */
  readonly knownBytes: number | undefined;
}

/** The row of one master: its backlog, its replicas and their lag. */
export function Lane({ source, knownBytes, ...scale }: LaneProps): ReactNode {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const { node, stream, replicas, isReplica } = source;
  const master = node < 0 ? '?' : nameOf(node);
  const stopped = t(node < 0 ? 'backlog.noServer' : 'backlog.state_down');
  const role = node < 0 ? t('backlog.replica') : t('backlog.replicaOf', { master });
  const look = stream === null ? 'down' : isReplica ? 'replica' : 'master';
  const start = stream && stream.offset > (stream.heldBytes ?? 0) ? DROPPED_SHARE : 0;
  return (
    <div className={styles.lane} style={hueOfNode(session, node)} data-testid="lag-row">
      <div className={styles.node} data-look={look}>
        <p>
          <Name node={node} /> <span>{t(isReplica ? 'backlog.chained' : 'backlog.master')}</span>
        </p>
        <p>{stream ? t('backlog.offset', { offset: formatInteger(stream.offset) }) : stopped}</p>
      </div>
      <div className={styles.backlog} style={placesOf(start)} data-testid="backlog">
        {stream && <WindowTitle {...{ stream, knownBytes }} />}
        {stream && <Stream {...{ stream, replicas, nameOf, start }} />}
        {!stream && node >= 0 && <p>{t('backlog.sourceDown', { master })}</p>}
      </div>
      <div className={styles.replicas}>
        {replicas.map((replica, at) => (
          <Replica key={replica.node} {...{ replica, role }} line={replicas.length > 1 ? at : -1} />
        ))}
        {replicas.length === 0 && <p>{t('backlog.noReplica', { master })}</p>}
      </div>
      {replicas.length > 0 && <LagChart replicas={replicas} {...scale} />}
      {replicas.filter(needsAttention).map((replica) => (
        <Explanation key={replica.node} {...{ replica, source }} />
      ))}
      {stream?.previous && replicas.length > 0 && (
        <p className={styles.words}>
          {t('replication.newId', {
            id: shortId(stream.replId),
            previous: shortId(stream.previous.replId),
            offset: formatInteger(stream.previous.offset),
          })}
        </p>
      )}
    </div>
  );
}

function Name({ node }: { readonly node: number }): ReactNode {
  const session = useSession();
  const nameOf = useNameOf();
  if (node < 0) return <b>?</b>;
  return (
    <button type="button" className={styles.name} onClick={() => selectNode(session, node)}>
      {nameOf(node)}
    </button>
  );
}

interface ReplicaProps {
  readonly replica: ReplicaProgress;
  readonly role: string;
  /** The index of the replica's line in the chart, or -1 if the chart needs no legend. */
  readonly line: number;
}

function Replica({ replica, role, line }: ReplicaProps): ReactNode {
  const t = useT();
  const { node, state, offset, obstacle, transfer } = replica;
  const verdict = verdictOf(replica);
  const look = state === 'down' ? 'down' : 'replica';
  return (
    <div className={styles.node} data-look={look} data-testid="backlog-replica">
      <p>
        <Name node={node} /> <span>{role}</span>{' '}
        {line >= 0 && (
          <svg style={lineStyleOf(line)} aria-hidden>
            <path d="M0 4H24" />
          </svg>
        )}
      </p>
      <p>
        <b data-state={state}>{describeStatus(replica, t)}</b>{' '}
        {offset !== null && <span>{t('backlog.offset', { offset: formatInteger(offset) })}</span>}
      </p>
      {verdict && <strong data-verdict={verdict}>{t(`backlog.sync_${verdict}`)}</strong>}
      {obstacle !== 'partition' && transfer?.isRecent && (
        <p data-testid="sync-transfer">
          <span>{t(`backlog.data_${kindOf(transfer)}`)}</span>{' '}
          <span>{describeTransfer(transfer, t)}</span>
        </p>
      )}
    </div>
  );
}
