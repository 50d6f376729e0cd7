import { SLOT_COUNT } from '../../../base/slotCount.ts';
import { formatPercent, formatInteger } from '../../../charts/formatQuantity.ts';
import { slotChanges } from '../../../charts/slots/movePlan.ts';
import { rangeText } from '../../../charts/slots/slotRanges.ts';
import type { SlotOwner } from '../../../charts/slots/slotRanges.ts';
import { useT } from '../../../i18n/useT.ts';
import { useRun } from '../../../store/run.ts';
import { selectNode, useSelection } from '../../../store/selection.ts';
import { ShardSwatch } from '../../../ui/ShardSwatch.tsx';
import { markOf } from '../../shared/largeCluster/markOf.ts';
import { useFirstRows } from '../../shared/controls/useFirstRows.tsx';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import styles from './OwnerTable.module.css';
import { useSlotTables } from './slotTable.ts';
import type { Plan } from './usePlan.ts';

/** Number of ranges to list before the rest are only counted. */
const RANGES_MAX = 4;
const LARGE_ROWS = 8;

/**
 * The slot map's legend: each owner with its slot count and, if a migration is planned, its slot
 * count afterwards.
 */
export function OwnerTable({ plan }: { readonly plan: Plan | null }) {
  const t = useT();
  const owners = useSlotTables((tables) => tables.now?.byOwner) ?? [];
  const nodes = useRun((run) => run.summary?.nodes);
  const shardOf = ({ owner }: SlotOwner): number => nodes?.[owner]?.shard ?? Infinity;
  const changes = plan === null || plan.count === 0 ? null : slotChanges(plan.transfers);
  const newcomers = [...(changes?.keys() ?? [])]
    .filter((node) => !owners.some(({ owner }) => owner === node))
    .map((owner) => ({ owner, count: 0, runs: [] }));
  const isLarge = useIsLargeCluster();
  const chosen = useSelection(({ node }) => nodes?.[node ?? -1]?.shard);
  // In a large cluster, list only the owners that the planned migration affects or, if none is
  // planned, the owners in the selected shard.
  const isListed = (one: SlotOwner): boolean =>
    !isLarge || (changes?.has(one.owner) ?? shardOf(one) === chosen);
  const inOrder = [...owners, ...newcomers]
    .filter(isListed)
    .toSorted((a, b) => shardOf(a) - shardOf(b) || a.owner - b.owner);
  const { shown, more } = useFirstRows(inOrder, isLarge ? LARGE_ROWS : Infinity);
  if (isLarge && inOrder.length === 0) return null;
  return (
    <table className={styles.table}>
      <caption className={styles.caption}>
        <h2>{t('slots.owners')}</h2>
      </caption>
      <thead>
        <tr>
          <th scope="col">{t('slots.columnOwner')}</th>
          <th scope="col" className={styles.number}>
            {t(changes === null ? 'slots.columnSlots' : 'slots.now')}
          </th>
          <th scope="col" className={styles.number}>
            {t(changes === null ? 'slots.columnShare' : 'slots.after')}
          </th>
          <th scope="col" className={changes === null ? undefined : styles.number}>
            {t(changes === null ? 'slots.columnRanges' : 'slots.columnChange')}
          </th>
        </tr>
      </thead>
      <tbody>
        {shown.map((one) => (
          <OwnerRow
            key={one.owner}
            owner={one}
            change={changes === null ? null : (changes.get(one.owner) ?? 0)}
          />
        ))}
      </tbody>
      {more !== null && (
        <tfoot>
          <tr>
            <td colSpan={4}>{more}</td>
          </tr>
        </tfoot>
      )}
    </table>
  );
}

interface OwnerRowProps {
  readonly owner: SlotOwner;
  /**
   * The change in the owner's slot count under the planned migration, or null if none is planned.
   */
  readonly change: number | null;
}

function OwnerRow({ owner: { owner, count, runs }, change }: OwnerRowProps) {
  const t = useT();
  const card = useRun((run) => run.summary?.nodes[owner]);
  const isSelected = useSelection((selection) => selection.node === owner);
  const { hue, pattern } = markOf(card?.shard ?? -1);
  return (
    <tr data-selected={(change === null ? isSelected : change !== 0) || undefined}>
      <th scope="row">
        {card === undefined ? (
          <span className={styles.noOwner}>{t('slots.noOwner')}</span>
        ) : (
          <button type="button" className={styles.owner} onClick={() => selectNode(owner)}>
            <ShardSwatch hue={hue} pattern={pattern} />
            {card.name}
          </button>
        )}
      </th>
      <td className={styles.number}>{formatInteger(count)}</td>
      {change === null ? (
        <Ranges count={count} runs={runs} />
      ) : (
        <>
          <td className={styles.number}>
            <strong>{formatInteger(count + change)}</strong>
          </td>
          <td className={styles.number}>
            {change > 0 ? `+${change}` : change < 0 && formatInteger(change)}
          </td>
        </>
      )}
    </tr>
  );
}

function Ranges({ count, runs }: Pick<SlotOwner, 'count' | 'runs'>) {
  const t = useT();
  const more = runs.length - RANGES_MAX;
  return (
    <>
      <td className={styles.number}>{formatPercent(count / SLOT_COUNT)}</td>
      <td className={styles.ranges}>
        {runs.slice(0, RANGES_MAX).map(rangeText).join(' ')}
        {more > 0 && ` ${t('slots.moreRanges', { count: more })}`}
      </td>
    </>
  );
}
