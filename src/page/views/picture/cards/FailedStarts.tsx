import type { ReactNode } from 'react';
import {
  explainFailedStart,
  groupFailedStarts,
  nameContainers,
} from '../../../../text/sentences/headline/failedStartWords.ts';
import type { FailedStart } from '../../../../model/protocol/terminal/LabMachine.ts';
import { failedStartsOf } from '../../../store/lab/labMachines.ts';
import { useT } from '../../shared/language/useT.ts';
import { useRun } from '../../../store/session/context.ts';
import styles from './FailedStarts.module.css';

/** Adds a row below the picture for a lab's containers that have not started a server. */
export function FailedStarts({ children }: { readonly children: ReactNode }) {
  const t = useT();
  const failures = useRun(({ summary }) => failedStartsOf(summary)) ?? [];
  return (
    <div className={styles.frame}>
      {children}
      <ul className={styles.row} aria-label={t('cards.failedStarts')}>
        {groupFailedStarts(failures).map((group) => (
          <FailedCard key={group[0]?.name} group={group} />
        ))}
      </ul>
    </div>
  );
}

function FailedCard({ group }: { readonly group: readonly FailedStart[] }) {
  const t = useT();
  const [first] = group;
  if (first === undefined) return null;
  return (
    <li className={styles.card} title={group.map(({ name }) => name).join(', ')}>
      <strong>{nameContainers(group, t)}</strong>{' '}
      {t(first.status === null ? 'cards.notStarted' : 'cards.exitedAtStart')}
      <span>{explainFailedStart(first, t)}</span>
    </li>
  );
}
