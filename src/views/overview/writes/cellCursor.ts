/** Identifies the cells of the last-writes chart, and moves between them with the keyboard. */
import type { WriteCell, WriteRow } from '../../../protocol/LastWrites.ts';

export interface PlacedCell {
  readonly id: string;
  readonly row: WriteRow;
  readonly cell: WriteCell;
}

/** The cells of each row that has any. */
export type CellGrid = readonly (readonly PlacedCell[])[];

export function cellId({ node, kind }: WriteRow, { serial }: WriteCell): string {
  return `write-${node}-${kind}-${serial}`;
}

export function gridOf(rows: readonly WriteRow[]): CellGrid {
  return rows
    .map((row) =>
      [...row.shared, ...row.cells].map((cell) => ({ id: cellId(row, cell), row, cell })),
    )
    .filter(({ length }) => length > 0);
}

const MOVES: Readonly<Record<string, readonly [down: number, right: number]>> = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  Home: [0, -Infinity],
  End: [0, Infinity],
};

/** The cell to which a key moves the cursor. Without a cursor, that is the newest write on top. */
export function cellAfterKey(
  grid: CellGrid,
  id: string | undefined,
  key: string,
): PlacedCell | undefined {
  const [down, right] = MOVES[key] ?? [];
  if (down === undefined || right === undefined) return undefined;
  const row = grid.findIndex((cells) => cells.some((cell) => cell.id === id));
  if (row < 0) return grid[0]?.at(-1);
  const column = grid[row]?.findIndex((cell) => cell.id === id) ?? 0;
  return nearest(nearest(grid, row + down) ?? [], column + right);
}

function nearest<T>(items: readonly T[], at: number): T | undefined {
  return items[Math.max(0, Math.min(items.length - 1, at))];
}
