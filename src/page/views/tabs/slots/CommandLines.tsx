import { useT } from '../../shared/language/useT.ts';
import styles from './CommandLines.module.css';
import { useAtomicStart } from '../../../store/useAtomicStart.ts';
import type { MigrationPlan } from './usePlan.ts';
import { useRun } from '../../../store/session/context.ts';

/**
 * Shows the commands that would perform the planned migration by hand: a single redis-cli command
 * if there is one, otherwise the commands for each slot.
 */
export function CommandLines({ plan }: { readonly plan: MigrationPlan }) {
  const t = useT();
  const { argv, isOneLine } = plan;
  if (plan.isAtomic) return <AtomicLines plan={plan} />;
  if (isOneLine) return <code className={styles.line}>{argv.join(' ')}</code>;
  return (
    <details className={styles.steps}>
      <summary>{t('slots.noLine')}</summary>
      <Steps plan={plan} />
    </details>
  );
}

/** The commands that start the atomic migrations, one for each source. */
function AtomicLines({ plan: { transfers, target } }: { readonly plan: MigrationPlan }) {
  const cards = useRun((run) => run.summary?.nodes);
  const isOnSource = useAtomicStart() === 'source';
  const sources = [...new Set(transfers.map(({ source }) => source))];
  return sources.map((source) => {
    const own = transfers.filter((transfer) => transfer.source === source);
    const slots = own.map(({ first, last }) => `${first} ${last}`).join(' ');
    const command = isOnSource
      ? `CLUSTER MIGRATESLOTS SLOTSRANGE ${slots} NODE ${cards?.[target]?.id}`
      : `CLUSTER MIGRATION IMPORT ${slots}`;
    return (
      <code key={source} className={styles.line}>
        {`${cards?.[isOnSource ? source : target]?.name}> ${command}`}
      </code>
    );
  });
}

/** The commands for the first slot. Those for the other slots differ only in the slot number. */
function Steps({ plan: { transfers } }: { readonly plan: MigrationPlan }) {
  const t = useT();
  const cards = useRun((run) => run.summary?.nodes);
  const [first] = transfers;
  const source = cards?.[first?.source ?? -1];
  const target = cards?.[first?.target ?? -1];
  if (first === undefined || source === undefined || target === undefined) return null;
  const { first: slot } = first;
  const steps = [
    [target.name, `CLUSTER SETSLOT ${slot} IMPORTING ${source.id}`, t('slots.stepImport')],
    [source.name, `CLUSTER SETSLOT ${slot} MIGRATING ${target.id}`, t('slots.stepMigrate')],
    [source.name, `CLUSTER GETKEYSINSLOT ${slot} 10`, t('slots.stepKeys')],
    [source.name, `MIGRATE ${target.ip} ${target.port} "" 0 60000 KEYS …`, t('slots.stepCarry')],
    [t('slots.everyMaster'), `CLUSTER SETSLOT ${slot} NODE ${target.id}`, t('slots.stepNode')],
  ] as const;
  return (
    <ol>
      {steps.map(([at, command, why]) => (
        <li key={command}>
          <span>
            <strong>{at}</strong> {why}
          </span>
          <code className={styles.line}>{command}</code>
        </li>
      ))}
    </ol>
  );
}
