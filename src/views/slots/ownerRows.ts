import type { Rows } from '../../base/csv.ts';
import { slotTableStore } from './slotTable.ts';

/** Returns the slot ranges and their owners as rows for CSV export. */
export function ownerRows(nameOf: (node: number) => string): Rows {
  const runs = slotTableStore.getState().now?.runs ?? [];
  const rows = runs.map(({ from, to, owner }) => [from, to, owner < 0 ? null : nameOf(owner)]);
  return [['first_slot', 'last_slot', 'owner'], ...rows];
}
