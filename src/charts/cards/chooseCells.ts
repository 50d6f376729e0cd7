/** Chooses the writes that a card has room for. A narrow card shows fewer writes, not smaller ones. */
import type { WriteCell } from '../../protocol/LastWrites.ts';

/** The width of the mark that stands for writes that are left out. */
const GAP_WIDTH = 1.2;

/**
 * @param alike the same writes as each node of the shard has them. All these nodes get the same
 *   choice, so that their cells line up.
 */
export function chooseCells(
  cells: readonly WriteCell[],
  alike: readonly (readonly WriteCell[])[],
  width: number,
  cellWidth: number,
): readonly WriteCell[] {
  const differs = (at: number, other: number): boolean =>
    alike.some(
      (row) =>
        row[other] !== undefined &&
        (row[at]?.isHeld !== row[other].isHeld || row[at]?.status !== row[other].status),
    );
  // The first write of a new state comes first, such as the first one that a replica lacks.
  const rank = (at: number): number => {
    if (differs(at, at - 1)) return 0;
    if (cells[at]?.isTyped === true) return 1;
    return differs(at, at + 1) ? 2 : 3;
  };
  const pick = (places: readonly number[]): readonly WriteCell[] =>
    places.map((at, order) => {
      const cell = cells[at] as WriteCell;
      return {
        ...cell,
        followsGap: order > 0 && (cell.followsGap || places[order - 1] !== at - 1),
      };
    });
  let chosen: readonly number[] = [];
  for (const at of [...cells.keys()].sort((a, b) => rank(a) - rank(b) || b - a)) {
    const more = [...chosen, at].sort((a, b) => a - b);
    if (widthOfCells(pick(more), cellWidth) <= width) chosen = more;
  }
  return pick(chosen);
}

export function widthOfCells(cells: readonly WriteCell[], cellWidth: number): number {
  return cells.length * cellWidth + cells.filter(({ followsGap }) => followsGap).length * GAP_WIDTH;
}
