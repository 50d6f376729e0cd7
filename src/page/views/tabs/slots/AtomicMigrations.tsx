import { formatBytes, formatInteger } from '../../../../model/base/formatQuantity.ts';
import { useT } from '../../shared/language/useT.ts';
import type { AtomicMigrationView } from '../../../../model/protocol/SlotMigration.ts';
import { typeAt } from '../../../store/console/submitConsoleLine.ts';
import { Button } from '../../../ui/Button.tsx';
import { ATOMIC_STEPS, STEP_OF } from '../../picture/migration/atomicStep.ts';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from './AtomicMigrations.module.css';

/** Shows the atomic slot migrations that are running or have recently ended. */
export function AtomicMigrations({ all }: { readonly all: readonly AtomicMigrationView[] }) {
  return all.map((migration) => <Migration key={migration.name} migration={migration} />);
}

function Migration({ migration }: { readonly migration: AtomicMigrationView }) {
  const session = useSession();
  const t = useT();
  const nodes = useRun((run) => run.summary?.nodes);
  const { transfers, phase, sourceKeys, targetKeys, lagBytes, error, cancel } = migration;
  const source = nodes?.[transfers[0]?.source ?? -1]?.name ?? '?';
  const target = nodes?.[transfers[0]?.target ?? -1]?.name ?? '?';
  const ranges = transfers.map(({ first, last }) => (first === last ? first : `${first}-${last}`));
  const title = t('slots.atomicTitle', { source, target });
  const step = STEP_OF[phase];
  const outcome = phase === 'done' || phase === 'cancelled' ? phase : 'failed';
  return (
    <section className={styles.migration} aria-label={title}>
      <strong>{title}</strong>
      <span className={styles.note}>{t('slots.atomicSlots', { ranges: ranges.join(', ') })}</span>
      {step === undefined ? (
        <p>
          {t(`slots.atomic_${migration.isRetrying ? 'retrying' : outcome}`, { source, target })}
        </p>
      ) : (
        <>
          <ol className={styles.steps}>
            {ATOMIC_STEPS.map((each) => (
              <li key={each} aria-current={each === step ? 'step' : undefined}>
                {t(`slots.atomic_${each}`)}
              </li>
            ))}
          </ol>
          <p>
            {t('slots.atomicKeys', {
              source,
              target,
              copied: formatInteger(targetKeys),
              keys: formatInteger(sourceKeys),
              lag: formatBytes(lagBytes),
            })}
          </p>
        </>
      )}
      {error !== '' && phase !== 'done' && <code className={styles.error}>{error}</code>}
      {cancel !== null && (
        <Button
          title={cancel.argv.join(' ')}
          onClick={() => void typeAt(session, cancel.node, cancel.argv.join(' '))}
        >
          {t('slots.atomicCancel')}
        </Button>
      )}
    </section>
  );
}
