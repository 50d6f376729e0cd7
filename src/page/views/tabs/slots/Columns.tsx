import { formatBytes, formatInteger } from '../../../../model/base/formatQuantity.ts';
import { rangeText } from '../../../charts/slots/slotRanges.ts';
import type { SlotSpan } from '../../../charts/slots/slotSpans.ts';
import { ALL_SLOTS, clipSpans, contains, sizeOf } from '../../../charts/slots/slotWindow.ts';
import type { T } from '../../shared/language/useT.ts';
import type { SlotDistribution } from '../../../../model/protocol/SlotReport.ts';
import { hueOfNode } from '../../shared/chart/hueOf.ts';
import { placeSpan } from './placeSpan.ts';
import { useSlotTables } from './slotTable.ts';
import { useSession } from '../../../store/session/context.ts';

/** The scale reaches at least this multiple of the mean, so that an even distribution looks flat. */
const HEADROOM = 2.5;
/** A column is emphasized if it exceeds that height by this factor. */
const PEAK = 4;

interface ColumnsProps {
  readonly distribution: SlotDistribution;
  readonly shown: SlotSpan;
}

/** The distribution's columns, each in its owner's colour, or in grey if its slots have several owners. */
export function Columns({ distribution, shown }: ColumnsProps) {
  const session = useSession();
  const owners = useSlotTables(({ now }) => now?.owners);
  const { columns } = distribution;
  const high = (HEADROOM * columns.reduce((sum, value) => sum + value, 0)) / columns.length;
  const top = Math.max(high, ...columns);
  const ownerOf = ({ from, to }: SlotSpan): number =>
    owners?.subarray(from, to + 1).reduce((a, b) => (a === b ? a : -1)) ?? -1;
  return clipSpans(listColumns(distribution), shown)
    .filter(({ value }) => value > 0)
    .map((column) => (
      <span
        key={column.from}
        data-peak={column.value > PEAK * high || undefined}
        style={{
          ...placeSpan(column, shown),
          ...hueOfNode(session, ownerOf(column)),
          height: `${(100 * column.value) / top}%`,
        }}
      />
    ));
}

/** Describes the column above a slot or, without a slot, the tallest column. */
export function describeColumn(t: T, distribution: SlotDistribution, slot: number | null): string {
  const { metric, columns } = distribution;
  const top = Math.max(...columns);
  if (top === 0) return '';
  const column = listColumns(distribution).find((one) =>
    slot === null ? one.value === top : contains(one, slot),
  );
  if (column === undefined) return '';
  const { value } = column;
  const amount =
    metric === 'memory'
      ? formatBytes(value)
      : t(`slots.amount_${metric}`, { count: value, amount: formatInteger(value) });
  const text = t('slots.column', { amount, count: sizeOf(column), range: rangeText(column) });
  return slot === null ? t('slots.tallest', { text }) : text;
}

function listColumns({
  from,
  slotsPerColumn,
  columns,
}: SlotDistribution): readonly (SlotSpan & { readonly value: number })[] {
  const all = columns.map((value, at) => ({
    from: from + at * slotsPerColumn,
    to: from + (at + 1) * slotsPerColumn - 1,
    value,
  }));
  return clipSpans(all, ALL_SLOTS);
}
