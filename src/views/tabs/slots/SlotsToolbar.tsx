import { GitCompare, TriangleAlert } from 'lucide-react';
import type { RefObject } from 'react';
import { countTransfers, transfersAfter } from '../../../charts/slots/movePlan.ts';
import { useT } from '../../../i18n/useT.ts';
import { formatClock } from '../../../charts/time/formatTime.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { startJob } from '../../../store/console/backgroundJob.ts';
import { rebalanceLine } from '../../../store/console/operatorLines.ts';
import { showViewOf, useLayout } from '../../../store/layout.ts';
import { offersOperations } from '../../../store/offersOperations.ts';
import { startOperation } from '../../../store/operations.ts';
import { useRun } from '../../../store/run.ts';
import { runClock } from '../../../store/time/runClock.ts';
import { isRunningMaster, useNodeFacts } from '../../../store/nodeFacts.ts';
import { Button } from '../../../ui/Button.tsx';
import { NodeSelect } from '../../shared/controls/NodeSelect.tsx';
import { SaveChart } from '../../shared/chart/SaveChart.tsx';
import { MoveProgress, useWay } from './MoveProgress.tsx';
import { chooseRest } from './slotChoice.ts';
import styles from './SlotsToolbar.module.css';
import { pinTable, unpinTable, useSlotTables, slotTableStore } from './slotTable.ts';
import type { Moves } from './useMoves.ts';
import { useOwnerWords } from './useOwnerWords.ts';
import type { Rows } from '../../../base/csv.ts';

interface ToolbarProps {
  readonly moves: Moves;
  readonly chart: RefObject<Element | null>;
}

/**
 * The slot map's toolbar. It selects the node whose view of slot ownership is shown, and a second
 * view to compare it with. During a migration, it shows the migration's progress.
 */
export function SlotsToolbar({ moves, chart }: ToolbarProps) {
  const t = useT();
  const { nameOf } = useOwnerWords();
  const { operator, isAtWork, open } = moves;
  return (
    <header className={styles.bar} data-no-picture>
      <SeenBy />
      {isAtWork && operator !== null ? (
        <MoveProgress operator={operator} />
      ) : (
        <>
          <Left moves={moves} />
          <Comparison />
          {open.length === 0 && <EvenOut />}
        </>
      )}
      <SaveChart
        name="slots"
        title={t('slots.title')}
        chart={chart}
        rows={() => ownerRows(nameOf)}
      />
    </header>
  );
}

/**
 * How long the result of a finished redis-cli job stays on screen if the job left no slot open, in
 * µs.
 */
const RECENT_US = 20_000_000;

/** Reports a migration that was started but not finished. */
function Left({ moves: { open, operator } }: { readonly moves: Moves }) {
  const t = useT();
  const isRecent = useRun(
    ({ summary }) => (summary?.nowUs ?? 0) - (operator?.endedAtUs ?? 0) < RECENT_US,
  );
  const total = countTransfers(operator?.transfers ?? []);
  const way = useWay(operator);
  const isUnfinished = operator !== null && operator.done < total;
  if (open.length === 0 && !(isUnfinished && isRecent)) return null;
  return (
    <span className={styles.left}>
      {open.length > 0 && (
        <>
          <TriangleAlert size={14} aria-hidden />
          <strong>{t('slots.openCount', { count: open.length })}</strong>
        </>
      )}
      {isUnfinished && (
        <span className={styles.compared}>
          {t('slots.stoppedAfter', { way, done: operator.done, total })}
        </span>
      )}
      {isUnfinished && open.length === 0 && (
        <Button onClick={() => chooseRest(transfersAfter(operator.transfers, operator.done))}>
          {t('slots.chooseRest', { count: total - operator.done })}
        </Button>
      )}
    </span>
  );
}

function EvenOut() {
  const t = useT();
  const facts = useNodeFacts();
  const masters = facts.filter(isRunningMaster).length;
  const first = useRun(({ summary }) => summary?.nodes[facts.findIndex(isRunningMaster)]);
  const allows = useAllows();
  if (masters < 2 || first === undefined) return null;
  const argv = rebalanceLine(first);
  if (!offers(allows, argv.join(' '))) return null;
  const rebalance = (): void =>
    void (offersOperations() ? startOperation({ kind: 'rebalance' }) : startJob(0, argv));
  return (
    <Button title={t('slots.evenOutHint')} onClick={rebalance}>
      {t('slots.evenOutAll', { count: masters })}
    </Button>
  );
}

function SeenBy() {
  const t = useT();
  const seenBy = useLayout((layout) => layout.seenBy);
  const nodes = useRun((run) => run.summary?.nodes);
  return (
    <label className={styles.chooser}>
      {t('slots.seenBy')}
      <NodeSelect
        className={styles.select}
        label={t('slots.seenBy')}
        cards={nodes ?? []}
        node={seenBy}
        none={t('slots.everyone')}
        onChoose={showViewOf}
      />
    </label>
  );
}

function Comparison() {
  const t = useT();
  const pinned = useSlotTables((tables) => tables.pinned);
  const differing = useSlotTables(({ differences }) =>
    differences.reduce((sum, run) => sum + run.to - run.from + 1, 0),
  );
  const { seerOf } = useOwnerWords();
  if (pinned === null)
    return (
      <Button title={t('slots.pinHint')} onClick={() => pinTable(runClock().nowUs)}>
        <GitCompare size={14} aria-hidden />
        {t('slots.pin')}
      </Button>
    );
  return (
    <>
      <span className={styles.compared}>
        {t('slots.pinned', { seer: seerOf(pinned.seenBy), at: formatClock(pinned.atUs) })}
      </span>
      <output className={styles.differing}>
        {differing === 0 ? t('slots.same') : t('slots.differ', { count: differing })}
      </output>
      <Button onClick={unpinTable}>{t('slots.unpin')}</Button>
    </>
  );
}

/** Returns the slot ranges and their owners as rows for CSV export. */
function ownerRows(nameOf: (node: number) => string): Rows {
  const runs = slotTableStore.getState().now?.runs ?? [];
  const rows = runs.map(({ from, to, owner }) => [from, to, owner < 0 ? null : nameOf(owner)]);
  return [['first_slot', 'last_slot', 'owner'], ...rows];
}
