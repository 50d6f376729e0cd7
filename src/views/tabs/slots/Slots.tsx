import { useEffect, useRef } from 'react';
import { useT } from '../../../i18n/useT.ts';
import { onFrame } from '../../../store/link/frameLoop.ts';
import { isClusterRun, useRun } from '../../../store/run.ts';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import { KeyCalculator } from './KeyCalculator.tsx';
import { MovePlan } from './MovePlan.tsx';
import { OpenSlotView } from './OpenSlotView.tsx';
import { OwnerTable } from './OwnerTable.tsx';
import { forgetChoice } from './slotChoice.ts';
import styles from './Slots.module.css';
import { SlotMap } from './SlotMap.tsx';
import { SlotsToolbar } from './SlotsToolbar.tsx';
import { forgetTables, sampleSlots, useSlotTables } from './slotTable.ts';
import { useMoves } from './useMoves.ts';
import { usePlan } from './usePlan.ts';

const LargeOwners = lazyComponent(() =>
  import('./LargeOwners.tsx').then((part) => part.LargeOwners),
);
const AtomicMigrations = lazyComponent(() =>
  import('./AtomicMigrations.tsx').then((part) => part.AtomicMigrations),
);

/**
 * Shows the owner of each of the 16384 slots, from any node's point of view, and which slot a key
 * maps to.
 */
export function Slots() {
  const t = useT();
  const generation = useRun((run) => run.generation);
  const isCluster = useRun(isClusterRun);
  const hasTable = useSlotTables((tables) => tables.now !== null);
  useEffect(() => onFrame(sampleSlots), []);
  useEffect(
    () => () => {
      forgetTables();
      forgetChoice();
    },
    [generation],
  );
  if (!isCluster) return <EmptyState>{t('slots.noCluster')}</EmptyState>;
  return (
    <section className={styles.slots} aria-label={t('slots.title')}>
      {hasTable ? <Body /> : <EmptyState>{t('slots.waiting')}</EmptyState>}
    </section>
  );
}

function Body() {
  const plan = usePlan();
  const moves = useMoves();
  const chart = useRef<HTMLDivElement>(null);
  const isLarge = useIsLargeCluster();
  const { shown, atomic } = moves;
  return (
    <div ref={chart} className={styles.body}>
      <SlotsToolbar moves={moves} chart={chart} />
      <SlotMap plan={plan} moves={moves} />
      <aside className={styles.side}>
        {plan !== null && <MovePlan plan={plan} />}
        {atomic.length > 0 && <AtomicMigrations all={atomic} />}
        {plan === null && shown !== null && <OpenSlotView moves={moves} open={shown} />}
        {plan === null && shown === null && <KeyCalculator />}
        <OwnerTable plan={plan} />
        {isLarge && <LargeOwners />}
      </aside>
    </div>
  );
}
