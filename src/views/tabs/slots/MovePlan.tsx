import { formatBytes, formatInteger } from '../../../charts/formatQuantity.ts';
import { formatDuration } from '../../../charts/time/formatTime.ts';
import { useT } from '../../../i18n/useT.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { jobOf } from '../../../store/console/backgroundJob.ts';
import { useRun } from '../../../store/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { Kbd } from '../../../ui/Kbd.tsx';
import { NodeSelect } from '../../shared/controls/NodeSelect.tsx';
import { carryOut } from './carryOut.ts';
import { CommandLines } from './CommandLines.tsx';
import styles from './MovePlan.module.css';
import { chooseAtomic, chooseTarget, forgetChoice } from './slotChoice.ts';
import { useAtomicStart } from '../../../store/useAtomicStart.ts';
import type { Plan } from './usePlan.ts';

/** Previews a slot migration: which slots would move, and the migration's predicted cost. */
export function MovePlan({ plan }: { readonly plan: Plan }) {
  const t = useT();
  const nodes = useRun((run) => run.summary?.nodes);
  const isBusy = useRun((run) => jobOf(run.summary?.operators ?? []) !== undefined);
  const { count, isEven, target, masters } = plan;
  const nothing = isEven ? t('slots.isEven') : t('slots.hasThem');
  const canMove = offers(useAllows(), plan.argv.join(' '));
  const whyNot = isBusy ? t('slots.isBusy') : count === 0 ? nothing : null;
  return (
    <section className={styles.plan} aria-label={t('slots.plan')}>
      <div className={styles.head}>
        {isEven ? (
          <strong>{t('slots.evenOut')}</strong>
        ) : (
          <label className={styles.target}>
            <strong>{t('slots.moveTo', { count })}</strong>
            <NodeSelect
              label={t('slots.moveTo', { count })}
              cards={masters.flatMap((node) => nodes?.[node] ?? [])}
              node={target}
              onChoose={chooseTarget}
            />
          </label>
        )}
        <span className={styles.note}>{t('slots.notMoved')}</span>
      </div>
      {!isEven && <AtomicChoice plan={plan} />}
      <MigrationCost plan={plan} />
      <div className={styles.actions}>
        {canMove && (
          <Button look="strong" whyNot={whyNot} onClick={() => void carryOut(plan)}>
            {t('slots.move', { count })}
            <Kbd keys="↵" />
          </Button>
        )}
        <Button onClick={forgetChoice}>
          {t('slots.cancel')}
          <Kbd keys="Esc" />
        </Button>
      </div>
      {count > 0 && <CommandLines plan={plan} />}
    </section>
  );
}

function AtomicChoice({ plan }: { readonly plan: Plan }) {
  const t = useT();
  if (useAtomicStart() === null) return null;
  return (
    <label className={styles.target} title={t('slots.atomicHint')}>
      <input
        type="checkbox"
        checked={plan.isAtomic}
        onChange={({ target }) => chooseAtomic(target.checked)}
      />
      {t('slots.atomic')}
    </label>
  );
}

/**
 * Shows the migration's cost as measured in a dry run, which is exact as long as nothing else
 * changes.
 */
function MigrationCost({ plan: { dryRun, count, isAtomic } }: { readonly plan: Plan }) {
  const t = useT();
  if (count === 0 && dryRun !== null) return null;
  if (dryRun === null) return <p className={styles.trying}>{t('slots.trying')}</p>;
  if (dryRun === 'unknown') return <p className={styles.trying}>{t('slots.unforeseen')}</p>;
  const { keys, bytes, lastsUs, isOver, answers, transfers } = dryRun;
  // If the redis-cli job would migrate nothing, show the last line of its output, which gives the
  // reason.
  if (transfers.length === 0)
    return <p className={styles.refused}>{dryRun.text.trimEnd().split('\n').at(-1)}</p>;
  const lasts = formatDuration(lastsUs);
  const duration = isAtomic ? lasts : t('slots.about', { lasts });
  return (
    <dl className={styles.price}>
      <dt>{t('slots.toCarry')}</dt>
      <dd>
        {t('slots.keysAndBytes', {
          count: keys,
          keys: formatInteger(keys),
          bytes: formatBytes(bytes),
        })}
      </dd>
      <dt>{t('slots.takes')}</dt>
      <dd>{isOver ? duration : t('slots.longer', { lasts })}</dd>
      <dt>{t('slots.clients')}</dt>
      <dd>
        {answers === null || answers.ok === 0
          ? t('slots.noClients')
          : t('slots.redirected', {
              ...answers,
              count: answers.errors,
              ok: formatInteger(answers.ok),
            })}
      </dd>
    </dl>
  );
}
