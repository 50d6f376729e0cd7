/**
 * Computes the outline of a contiguous slot range on the 128×128 slot map. Coordinates are in grid
 * cells.
 */
import { GRID_SIDE, slotCell } from './slotGrid.ts';
import type { SlotSpan } from './slotSpans.ts';

export type Corner = readonly [column: number, row: number];

/**
 * Returns the outline of a slot range on the slot map as clockwise polygons. There is one polygon,
 * or two if the range wraps from one row to the next and its two parts do not touch.
 */
export function spanOutline({ from, to }: SlotSpan): readonly (readonly Corner[])[] {
  const first = slotCell(from);
  const last = slotCell(to);
  const end = last.column + 1;
  if (first.row === last.row) return [rectangle(first.column, first.row, end)];
  if (last.row === first.row + 1 && end <= first.column)
    return [rectangle(first.column, first.row, GRID_SIDE), rectangle(0, last.row, end)];
  return [
    [
      [first.column, first.row],
      [GRID_SIDE, first.row],
      [GRID_SIDE, last.row],
      [end, last.row],
      [end, last.row + 1],
      [0, last.row + 1],
      [0, first.row + 1],
      [first.column, first.row + 1],
    ],
  ];
}

function rectangle(left: number, row: number, right: number): readonly Corner[] {
  return [
    [left, row],
    [right, row],
    [right, row + 1],
    [left, row + 1],
  ];
}
