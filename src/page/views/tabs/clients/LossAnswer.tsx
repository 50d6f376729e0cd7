import { useMemo } from 'react';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { useT } from '../../shared/language/useT.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { useTrace } from '../../../store/trace.ts';
import styles from './Clients.module.css';
import { lossSentence } from './lossSentence.ts';
import { useRun } from '../../../store/session/context.ts';

/**
 * Explains the run's data loss: the largest group of lost writes (or, if none, of writes at risk),
 * followed by smaller groups.
 */
export function LossAnswer() {
  const t = useT();
  const nameOf = useNameOf();
  const groups = useRun((run) => run.summary?.unsafeGroups) ?? [];
  const unsafe = useRun(({ summary }) =>
    summary === null ? 0 : summary.ledger.lost + summary.ledger.atRisk,
  );
  const nowUs = useRun((run) => run.summary?.nowUs ?? 0);
  const trace = useTrace((state) => state);
  const losses = useMemo(
    () => trace.list.events.filter(({ kind }) => kind === 'write.lost'),
    [trace],
  );
  const past = losses.filter(({ atUs }) => atUs <= nowUs);
  const [first, ...others] = groups.map((group) => lossSentence(group, past, nameOf, t));
  if (first === undefined) return null;
  const rest = unsafe - groups.reduce((sum, { writes }) => sum + writes, 0);
  return (
    <div
      id="losses"
      className={styles.answer}
      data-testid="loss-answer"
      data-lost={groups[0]?.reason !== null || undefined}
    >
      <p>{first}</p>
      {others.map((sentence, at) => (
        <p key={at}>{sentence}</p>
      ))}
      {rest > 0 && <p>{t('clients.answerRest', { writes: formatInteger(rest) })}</p>}
    </div>
  );
}
