import type { ReactNode } from 'react';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import type {
  ReplicaView,
  SentinelView,
} from '../../../../model/protocol/sentinel/SentinelView.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { FactRow } from './FactRow.tsx';
import styles from './SentinelBeliefs.module.css';
import { Silent } from './Silent.tsx';
import { useIsGone } from './useIsGone.ts';
import { useSentinelViews } from './useSentinelViews.ts';
import { useRun } from '../../../store/session/context.ts';

/**
 * Shows a Sentinel's view of its masters: the address that it gives clients, what it is waiting
 * for, and which replicas it could promote.
 */
export function SentinelBeliefs({ node }: { readonly node: number }) {
  const t = useT();
  const views = useSentinelViews(node);
  const isGone = useIsGone(node);
  if (isGone) return <Silent node={node} />;
  if (views.length === 0) return <EmptyState>{t('sentinels.noMonitoredMaster')}</EmptyState>;
  return views.map((view) => <Beliefs key={view.name} view={view} />);
}

function Beliefs({ view }: { readonly view: SentinelView }) {
  const t = useT();
  const to = useRun((run) => run.summary?.nodes[view.address]);
  const nameOf = useNameOf();
  const { votedFor, voteEpoch, quorum, known } = view;
  return (
    <section className={styles.master}>
      <h3>{view.name}</h3>
      <dl>
        <FactRow name={t('sentinels.sends')}>
          {nameOf(view.address)}
          <code className={styles.address}>
            {to?.ip}:{to?.port}
          </code>
        </FactRow>
        <FactRow name="config-epoch" hint={t('sentinels.hintConfigEpoch')}>
          {view.configEpoch}
        </FactRow>
        <FactRow name="current-epoch" hint={t('sentinels.hintEpoch')}>
          {view.epoch}
        </FactRow>
        <FactRow name={t('sentinels.itsVote')}>
          {votedFor < 0
            ? '–'
            : t('sentinels.inEpoch', { name: nameOf(votedFor), epoch: voteEpoch })}
        </FactRow>
        <FactRow name="quorum" hint={t('sentinels.hintQuorum')}>
          {t('sentinels.quorumOf', { quorum, known })}
        </FactRow>
        <FactRow name="down-after-milliseconds">{formatInteger(view.downAfterMs)}</FactRow>
        <FactRow name="failover-timeout" hint={t('sentinels.hintTimeout')}>
          {formatDuration(view.failoverTimeoutMs * 1_000)}
        </FactRow>
      </dl>
      <h4>{t('sentinels.whoFollows')}</h4>
      {view.replicas.length === 0 && <p className={styles.note}>{t('sentinels.noReplicas')}</p>}
      <ul>
        {view.replicas.map((replica) => (
          <Replica key={replica.node} name={nameOf(replica.node)} replica={replica}>
            {replica.node === view.promoted && t('sentinels.chosen')}
          </Replica>
        ))}
      </ul>
    </section>
  );
}

interface ReplicaProps {
  readonly name: string;
  readonly replica: ReplicaView;
  readonly children: ReactNode;
}

/**
 * Shows whether a replica is eligible for promotion. Sentinel prefers the lowest replica-priority,
 * then the highest replication offset.
 */
function Replica({ name, replica, children }: ReplicaProps) {
  const t = useT();
  const { ineligible, priority, offset } = replica;
  return (
    <li className={styles.replica}>
      <b>{name}</b>
      <span className={ineligible === null ? styles.fit : styles.ineligible}>
        {children ||
          t(ineligible === null ? 'sentinels.fit' : `sentinels.ineligible_${ineligible}`)}
      </span>
      <small>
        {t('sentinels.priority', { count: priority })},{' '}
        {t('sentinels.byte', { offset: formatInteger(offset) })}
      </small>
    </li>
  );
}
