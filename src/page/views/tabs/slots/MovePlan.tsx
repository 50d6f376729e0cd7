import { useState } from 'react';
import { formatBytes, formatInteger } from '../../../../model/base/formatQuantity.ts';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { jobOf } from '../../../store/console/backgroundJob.ts';
import { useOffersOperations } from '../../../store/offersOperations.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { Button } from '../../../ui/Button.tsx';
import { Kbd } from '../../../ui/Kbd.tsx';
import { NodeSelect } from '../../shared/controls/NodeSelect.tsx';
import { carryOut } from './carryOut.ts';
import { CommandLines } from './CommandLines.tsx';
import styles from './MovePlan.module.css';
import { chooseAtomic, chooseTarget, forgetChoice } from './slotChoice.ts';
import { useAtomicStart } from '../../../store/useAtomicStart.ts';
import { useDryRun } from './useDryRun.ts';
import type { MigrationPlan } from './usePlan.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** The target of the selected slots, and the button that moves them. */
export function MovePlan({ plan }: { readonly plan: MigrationPlan }) {
  const session = useSession();
  const t = useT();
  const nodes = useRun((run) => run.summary?.nodes);
  const isBusy = useRun((run) => jobOf(run.summary?.operators ?? []) !== undefined);
  const { count, target, masters } = plan;
  const hasQueue = useOffersOperations();
  const canMove = offers(useAllows(), plan.argv.join(' '));
  const whyNot = isBusy && !hasQueue ? t('slots.isBusy') : count === 0 ? t('slots.hasThem') : null;
  return (
    <BoardSection title={t('slots.plan')}>
      <div className={styles.head}>
        <label className={styles.target}>
          <strong>{t('slots.moveTo', { count })}</strong>
          <NodeSelect
            label={t('slots.moveTo', { count })}
            cards={masters.flatMap((node) => nodes?.[node] ?? [])}
            node={target}
            onChoose={(target) => chooseTarget(session, target)}
          />
        </label>
        <span className={styles.note}>{t('slots.notMoved')}</span>
      </div>
      <AtomicChoice plan={plan} />
      <div className={styles.actions}>
        {canMove && (
          <Button look="strong" whyNot={whyNot} onClick={() => void carryOut(session, plan)}>
            {t('slots.move', { count })}
            <Kbd keys="↵" />
          </Button>
        )}
        <Button onClick={() => forgetChoice(session)}>
          {t('slots.cancel')}
          <Kbd keys="Esc" />
        </Button>
      </div>
      {count > 0 && <Estimate key={plan.argv.join(' ')} plan={plan} />}
      {count > 0 && <CommandLines plan={plan} />}
    </BoardSection>
  );
}

function AtomicChoice({ plan }: { readonly plan: MigrationPlan }) {
  const session = useSession();
  const t = useT();
  if (useAtomicStart() === null) return null;
  return (
    <label className={styles.target} title={t('slots.atomicHint')}>
      <input
        type="checkbox"
        checked={plan.isAtomic}
        onChange={({ target }) => chooseAtomic(session, target.checked)}
      />
      {t('slots.atomic')}
    </label>
  );
}

/** The dry run occupies the simulation's worker, so it starts only on request. */
function Estimate({ plan }: { readonly plan: MigrationPlan }) {
  const t = useT();
  const [isWanted, setWanted] = useState(false);
  if (isWanted) return <MigrationCost plan={plan} />;
  return (
    <div>
      <Button onClick={() => setWanted(true)}>{t('slots.estimate')}</Button>
    </div>
  );
}

/**
 * Shows the migration's cost as measured in a dry run, which is exact as long as nothing else
 * changes.
 */
function MigrationCost({ plan: { argv, isAtomic } }: { readonly plan: MigrationPlan }) {
  const session = useSession();
  const t = useT();
  const dryRun = useDryRun(argv.join(' '));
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
          ? t(session.state.summary?.application ? 'slots.notCounted' : 'slots.noClients')
          : t('slots.redirected', {
              ...answers,
              count: answers.errors,
              ok: formatInteger(answers.ok),
            })}
      </dd>
    </dl>
  );
}
