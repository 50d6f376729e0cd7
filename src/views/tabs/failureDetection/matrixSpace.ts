/**
 * The geometry of the failure detection matrix, shared by pointer handling, keyboard handling and
 * drawing.
 */

export interface MatrixSpace {
  readonly left: number;
  readonly top: number;
  readonly cellPx: number;
  readonly count: number;
}

const LABEL_LEFT_PX = 56;
const LABEL_TOP_PX = 34;
const CELL_MAX_PX = 80;
const CELL_MIN_PX = 9;

/**
 * Lays out the failure detection matrix with the largest square cells that fit. With many nodes,
 * the matrix may overflow and scroll.
 */
export function matrixSpace(width: number, height: number, count: number): MatrixSpace {
  const room = Math.min(width - LABEL_LEFT_PX - 8, height - LABEL_TOP_PX - 8);
  const even = Math.floor(room / Math.max(1, count));
  const cellPx = Math.min(CELL_MAX_PX, Math.max(CELL_MIN_PX, even));
  return { left: LABEL_LEFT_PX, top: LABEL_TOP_PX, cellPx, count };
}

/** Returns the minimum side length of the drawing, including labels. */
export function matrixSide(count: number): number {
  return LABEL_LEFT_PX + 8 + count * CELL_MIN_PX;
}

/** Returns the row and column under a point, or null if the point is outside the matrix. */
export function cellAt(
  space: MatrixSpace,
  xPx: number,
  yPx: number,
): { readonly row: number; readonly column: number } | null {
  const column = Math.floor((xPx - space.left) / space.cellPx);
  const row = Math.floor((yPx - space.top) / space.cellPx);
  const isInside = column >= 0 && row >= 0 && column < space.count && row < space.count;
  return isInside ? { row, column } : null;
}
