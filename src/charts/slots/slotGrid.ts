/**
 * The slot map, a 128×128 grid with one cell per slot in row-major order. This module converts
 * between slots and cells, and covers slot ranges with a few rectangles. Coordinates are in grid
 * cells.
 */
import { SLOT_COUNT } from '../../base/slotCount.ts';
import type { SlotRun } from './slotRanges.ts';

export const GRID_SIDE = 128;

export interface CellRect {
  readonly column: number;
  readonly row: number;
  readonly columns: number;
  readonly rows: number;
}

export function slotCell(slot: number): { readonly column: number; readonly row: number } {
  return { column: slot % GRID_SIDE, row: Math.floor(slot / GRID_SIDE) };
}

/** Returns the slot under a point of a square map, or -1 if the point is outside. */
export function slotAtPoint(xPx: number, yPx: number, sidePx: number): number {
  const column = Math.floor((xPx / sidePx) * GRID_SIDE);
  const row = Math.floor((yPx / sidePx) * GRID_SIDE);
  if (column < 0 || row < 0 || column >= GRID_SIDE || row >= GRID_SIDE) return -1;
  return row * GRID_SIDE + column;
}

/**
 * Covers a slot range with at most three rectangles: the end of its first row, the full rows, and
 * the beginning of its last row.
 */
export function runRects({ from, to }: Pick<SlotRun, 'from' | 'to'>): CellRect[] {
  const first = slotCell(from);
  const last = slotCell(to);
  if (first.row === last.row) {
    return [{ column: first.column, row: first.row, columns: to - from + 1, rows: 1 }];
  }
  const rects: CellRect[] = [];
  let top = first.row;
  let bottom = last.row;
  if (first.column > 0) {
    rects.push({ column: first.column, row: top, columns: GRID_SIDE - first.column, rows: 1 });
    top++;
  }
  if (last.column < GRID_SIDE - 1) {
    rects.push({ column: 0, row: bottom, columns: last.column + 1, rows: 1 });
    bottom--;
  }
  if (bottom >= top)
    rects.push({ column: 0, row: top, columns: GRID_SIDE, rows: bottom - top + 1 });
  return rects;
}

/**
 * Returns the slot that an arrow, Home, End or page key moves to. Other keys return the same slot.
 */
export function moveSlot(slot: number, key: string): number {
  const steps: Readonly<Record<string, number>> = {
    ArrowLeft: -1,
    ArrowRight: 1,
    ArrowUp: -GRID_SIDE,
    ArrowDown: GRID_SIDE,
    PageUp: -GRID_SIDE * 8,
    PageDown: GRID_SIDE * 8,
    Home: -SLOT_COUNT,
    End: SLOT_COUNT,
  };
  return Math.min(SLOT_COUNT - 1, Math.max(0, slot + (steps[key] ?? 0)));
}
