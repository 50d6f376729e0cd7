import type { ReactNode } from 'react';
import { chooseSuspect } from '../../../../store/chooseSuspect.ts';
import { nameOf } from '../../../../store/nodeNames.ts';
import { useT } from '../../../shared/language/useT.ts';
import { listChips } from './listChips.ts';
import { useRun, useSession, useWorkspace } from '../../../../store/session/context.ts';
import styles from './SuspectChips.module.css';

/** Lets the user choose whose failure the picture follows. */
export function SuspectChips(): ReactNode {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  // The text changes only if the suspects do, whereas every summary has a new object.
  const json = useRun(({ summary }) => JSON.stringify(listChips(summary?.marks?.suspicions)));
  const chips = JSON.parse(json) as ReturnType<typeof listChips>;
  return (
    <fieldset className={styles.chips} aria-label={t('cards.failureOf')} data-testid="suspects">
      <span aria-hidden>{t('cards.failureOf')}</span>
      {chips.map(({ node, count, isSubject }) => (
        <button
          key={node}
          type="button"
          aria-pressed={isSubject}
          data-name={count > 1 ? undefined : ''}
          onClick={() => chooseSuspect(workspace, nameOf(session, node))}
        >
          {count > 1 ? t('cards.suspectedReplicas', { count }) : nameOf(session, node)}
        </button>
      ))}
    </fieldset>
  );
}
