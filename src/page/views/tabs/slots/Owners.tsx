import { useT } from '../../shared/language/useT.ts';
import { formatClock } from '../../../../model/base/formatTime.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { startJob } from '../../../store/console/backgroundJob.ts';
import { rebalanceLine } from '../../../store/console/operatorLines.ts';
import { offersOperations } from '../../../store/offersOperations.ts';
import { startOperation } from '../../../store/operations.ts';
import { runClock } from '../../../store/time/runClock.ts';
import { isRunningMaster, useNodeFacts } from '../../../store/nodeFacts.ts';
import { Button } from '../../../ui/Button.tsx';
import { NodeSelect } from '../../shared/controls/NodeSelect.tsx';
import styles from './Slots.module.css';
import { pinTable, unpinTable, useSlotTables } from './slotTable.ts';
import { useOwnerWords } from './useOwnerWords.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import { OwnerTable, type OwnerTableProps } from './OwnerTable.tsx';
import { showViewOf, useSelection } from '../../../store/selection.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';

const LargeOwners = lazyComponent(() =>
  import('./LargeOwners.tsx').then((part) => part.LargeOwners),
);

/** The masters' shares, and the controls that show or compare one node's view of the slots. */
export function Owners({
  canRebalance,
  ...table
}: OwnerTableProps & { readonly canRebalance: boolean }) {
  const t = useT();
  const isLarge = useIsLargeCluster();
  return (
    <BoardSection title={t('slots.owners')} controls={canRebalance && <Rebalance />}>
      <OwnerTable {...table} />
      {isLarge && <LargeOwners />}
      <div className={styles.row} data-no-picture>
        <SeenBy />
        <Comparison />
      </div>
    </BoardSection>
  );
}

function Rebalance() {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const facts = useNodeFacts();
  const masters = facts.filter(isRunningMaster).length;
  const first = useRun(({ summary }) => summary?.nodes[facts.findIndex(isRunningMaster)]);
  const allows = useAllows();
  if (masters < 2 || first === undefined) return null;
  const argv = rebalanceLine(first);
  if (!offers(allows, argv.join(' '))) return null;
  const rebalance = (): void =>
    void (offersOperations(workspace)
      ? startOperation(session, { kind: 'rebalance' })
      : startJob(session, 0, argv));
  return (
    <Button data-no-picture title={t('slots.evenOutHint')} onClick={rebalance}>
      {t('slots.evenOutAll')}
    </Button>
  );
}

function SeenBy() {
  const session = useSession();
  const t = useT();
  const seenBy = useSelection(({ seenBy }) => seenBy);
  const nodes = useRun((run) => run.summary?.nodes);
  return (
    <label className={styles.row}>
      {t('slots.seenBy')}
      <NodeSelect
        label={t('slots.seenBy')}
        cards={nodes ?? []}
        node={seenBy}
        none={t('slots.everyone')}
        onChoose={(seenBy) => showViewOf(session, seenBy)}
      />
    </label>
  );
}

function Comparison() {
  const session = useSession();
  const t = useT();
  const pinned = useSlotTables((tables) => tables.pinned);
  const differing = useSlotTables(({ differences }) =>
    differences.reduce((sum, run) => sum + run.to - run.from + 1, 0),
  );
  const { seerOf } = useOwnerWords();
  if (pinned === null)
    return (
      <Button
        look="quiet"
        title={t('slots.pinHint')}
        onClick={() => pinTable(session, runClock(session).nowUs)}
      >
        {t('slots.pin')}
      </Button>
    );
  return (
    <>
      <span className={styles.note}>
        {t('slots.pinned', { seer: seerOf(pinned.seenBy), at: formatClock(pinned.atUs) })}
      </span>
      <output>{differing === 0 ? t('slots.same') : t('slots.differ', { count: differing })}</output>
      <Button onClick={() => unpinTable(session)}>{t('slots.unpin')}</Button>
    </>
  );
}
