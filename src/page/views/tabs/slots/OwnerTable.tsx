import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import {
  formatBytes,
  formatInteger,
  formatPercent,
} from '../../../../model/base/formatQuantity.ts';
import { slotChanges } from '../../../charts/slots/movePlan.ts';
import { rangeText, type SlotOwner } from '../../../charts/slots/slotRanges.ts';
import { useT } from '../../shared/language/useT.ts';
import { SLOT_METRICS, type MasterUsage } from '../../../../model/protocol/SlotReport.ts';
import { showInspectorTab } from '../../../store/layout.ts';
import { selectClickedNode, useSelection } from '../../../store/selection.ts';
import { ShardSwatch } from '../../../ui/ShardSwatch.tsx';
import { useFirstRows } from '../../shared/controls/useFirstRows.tsx';
import { markOf } from '../../shared/largeCluster/markOf.ts';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import styles from './OwnerTable.module.css';
import { useSlotTables } from './slotTable.ts';
import type { MigrationPlan } from './usePlan.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** Number of ranges to list before the rest are only counted. */
const RANGES_MAX = 3;
const LARGE_ROWS = 4;

export interface OwnerTableProps {
  readonly masters: readonly MasterUsage[];
  /** The owner of the current slot. */
  readonly owner: number;
  readonly plan: MigrationPlan | null;
}

/** Each master's slots, keys, memory and share of the requests, and its slots after a planned migration. */
export function OwnerTable({ masters, owner, plan }: OwnerTableProps) {
  const t = useT();
  const owners = useSlotTables((tables) => tables.now?.byOwner) ?? [];
  const nodes = useRun((run) => run.summary?.nodes);
  const isLarge = useIsLargeCluster();
  const selectedShard = useSelection(({ node }) => nodes?.[node ?? -1]?.presentShard);
  const changes = slotChanges(plan?.transfers ?? []);
  const slots = new Map(owners.map((one) => [one.owner, one]));
  const usages = new Map(masters.map(({ node, usage }) => [node, usage]));
  const requests = masters.reduce((sum, { usage }) => sum + (usage?.requests ?? 0), 0);
  const shardOf = (node: number): number => nodes?.[node]?.presentShard ?? Infinity;
  // A large cluster first lists the masters that the user is working with.
  const rankOf = (node: number): number =>
    Number(isLarge && (node === owner || changes.has(node) || shardOf(node) === selectedShard));
  const rows = [...new Set([...slots.keys(), ...usages.keys()])].toSorted(
    (a, b) => rankOf(b) - rankOf(a) || shardOf(a) - shardOf(b) || a - b,
  );
  const { shown, more } = useFirstRows(rows, isLarge ? LARGE_ROWS : Infinity);
  return (
    <div className={styles.owners}>
      <table className={styles.table}>
        <thead>
          <tr>
            <th scope="col">{t('slots.columnOwner')}</th>
            <th scope="col">{t('slots.columnSlots')}</th>
            {SLOT_METRICS.map((metric) => (
              <th key={metric} scope="col">
                {t(`slots.metric_${metric}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map((node) => (
            <tr key={node}>
              <th scope="row">
                <Name node={node} />
              </th>
              <SlotCount owned={slots.get(node)} change={changes.get(node) ?? 0} />
              <Usage usage={usages.get(node)} allRequests={requests} />
            </tr>
          ))}
        </tbody>
      </table>
      {more}
    </div>
  );
}

function Name({ node }: { readonly node: number }) {
  const session = useSession();
  const t = useT();
  const card = useRun((run) => run.summary?.nodes[node]);
  if (card === undefined) return <span className={styles.harm}>{t('slots.noOwner')}</span>;
  const browse = (): void => {
    selectClickedNode(session, node);
    showInspectorTab('keys');
  };
  return (
    <button
      type="button"
      className={styles.owner}
      title={t('slots.browse', { name: card.name })}
      onClick={browse}
    >
      <ShardSwatch hue={markOf(session, card.originalShard).hue} pattern="solid" />
      {card.name}
    </button>
  );
}

function SlotCount({
  owned,
  change,
}: {
  readonly owned: SlotOwner | undefined;
  readonly change: number;
}) {
  const t = useT();
  const { count = 0, runs = [] } = owned ?? {};
  const more = runs.length - RANGES_MAX;
  return (
    <td title={formatPercent(count / SLOT_COUNT)}>
      {formatInteger(count)}{' '}
      {change === 0 ? (
        <span className={styles.ranges}>
          {runs.slice(0, RANGES_MAX).map(rangeText).join(', ')}
          {more > 0 && ` ${t('slots.moreRanges', { count: more })}`}
        </span>
      ) : (
        <>
          → <strong>{formatInteger(count + change)}</strong>
        </>
      )}
    </td>
  );
}

interface UsageProps {
  /** Undefined in a row that is not about a current master. */
  readonly usage: MasterUsage['usage'] | undefined;
  readonly allRequests: number;
}

function Usage({ usage, allRequests }: UsageProps) {
  const t = useT();
  if (!usage)
    return (
      <td colSpan={SLOT_METRICS.length} className={styles.harm}>
        {usage === null && t('slots.isDown')}
      </td>
    );
  return (
    <>
      <td className={styles.number}>{formatInteger(usage.keys)}</td>
      <td className={styles.number}>{formatBytes(usage.bytes)}</td>
      <td className={styles.number}>
        {allRequests === 0 ? '–' : formatPercent(usage.requests / allRequests)}
      </td>
    </>
  );
}
