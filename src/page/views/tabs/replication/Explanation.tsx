import type { ReactNode } from 'react';
import { formatPercent } from '../../../../model/base/formatQuantity.ts';
import type {
  ReplicaConnection,
  ReplicaProgress,
  ReplicationSource,
} from '../../../../model/protocol/replication/CatchUpView.ts';
import { formatCause } from '../../../../text/sentences/headline/warningWords.ts';
import { joinSentences } from '../../../../text/sentences/joinSentences.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { useT } from '../../shared/language/useT.ts';
import { chooseAnswer, explainAnswer, isNearLimit } from './catchUpWords.ts';
import { useRun } from '../../../store/session/context.ts';
import styles from './Lane.module.css';

interface ExplanationProps {
  readonly replica: ReplicaProgress;
  readonly source: ReplicationSource;
}

/** Says whether a replica that is not in sync can catch up. */
export function Explanation({ replica, source }: ExplanationProps): ReactNode {
  const t = useT();
  const nameOf = useNameOf();
  const { node, connection } = replica;
  const answer = chooseAnswer(replica);
  const cause = useRun(({ summary }) =>
    summary?.causes.find(({ stops, nodes }) => stops === 'sync' && nodes.includes(node)),
  );
  return (
    <p className={styles.words}>
      <strong>{t('replication.canCatchUp', { name: nameOf(node) })}</strong>{' '}
      {answer !== 'inSync' && (
        <strong data-answer={answer}>{t(`replication.answer_${answer}`)}</strong>
      )}{' '}
      {joinSentences(explainAnswer(replica, source.stream, nameOf(source.node), t))}
      {answer === 'failing' && cause && formatCause(cause, nameOf, t)}{' '}
      {connection !== null && <OutputMeter connection={connection} />}
    </p>
  );
}

function OutputMeter({ connection }: { readonly connection: ReplicaConnection }): ReactNode {
  const t = useT();
  if (connection.limitBytes === 0) return null;
  const share = Math.min(1, connection.outputBytes / connection.limitBytes);
  return (
    <span className={styles.meter} data-near={isNearLimit(connection) || undefined}>
      {t('replication.outputMeter')} {formatPercent(share)}
      <i style={{ backgroundSize: `${share * 100}%` }} />
    </span>
  );
}
