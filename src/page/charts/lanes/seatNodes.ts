/** Gives each server a column and a row within its lane. */
import type { CardsShape, LaneMember } from '../cards/CardsLayout.ts';

export interface Seat {
  readonly node: number;
  /** Counted across all bands. */
  readonly column: number;
  /** A fraction if the node stands in the middle of a higher lane. */
  readonly row: number;
}

export interface SeatedLane {
  readonly shard: number;
  readonly rows: number;
  readonly seats: readonly Seat[];
}

export interface Seating {
  /** The number of columns of cards in each band. */
  readonly columns: readonly number[];
  readonly lanes: readonly SeatedLane[];
}

/** The columns of one lane's nodes within one band. */
type Cell = readonly (readonly LaneMember[])[];

/** @param across the most columns in one band, unless a chain of replicas needs more */
export function seatNodes({ lanes, bands }: CardsShape, across: number): Seating {
  const cells = lanes.map(({ members }) =>
    bands.map(({ nodes }) =>
      cellOf(
        members.filter(({ node }) => nodes.includes(node)),
        across,
      ),
    ),
  );
  const columns = bands.map((_, band) =>
    Math.max(1, ...cells.map((row) => row[band]?.length ?? 0)),
  );
  return {
    columns,
    lanes: lanes.map(({ shard }, lane) => ({ shard, ...seatLane(cells[lane] ?? [], columns) })),
  };
}

function cellOf(members: readonly LaneMember[], across: number): Cell {
  if (members.length === 0) return [];
  if (across === 1) return [members];
  const levels = [...new Set(members.map(({ depth }) => depth))]
    .sort((a, b) => a - b)
    .map((depth) => members.filter((member) => member.depth === depth));
  const rows = Math.ceil(members.filter(({ depth }) => depth > 0).length / (across - 1));
  return levels.flatMap((level) => chunksOf(level, Math.max(1, rows)));
}

function chunksOf(members: readonly LaneMember[], size: number): Cell {
  return Array.from({ length: Math.ceil(members.length / size) }, (_, at) =>
    members.slice(at * size, (at + 1) * size),
  );
}

/** A shard's first node stands at the left of its band, and its other nodes at the right. */
function seatLane(cells: readonly Cell[], columns: readonly number[]): Omit<SeatedLane, 'shard'> {
  const rows = Math.max(1, ...cells.flat().map(({ length }) => length));
  let firstColumn = 0;
  const seats = cells.flatMap((cell, band) => {
    const count = columns[band] ?? 1;
    const start = firstColumn + (cell[0]?.[0]?.depth === 0 ? 0 : count - cell.length);
    firstColumn += count;
    const cellRows = Math.max(...cell.map(({ length }) => length));
    return cell.flatMap((stack, at) => {
      const top = (rows - (at === 0 || cell.length === 2 ? stack.length : cellRows)) / 2;
      return stack.map(({ node }, row) => ({ node, column: start + at, row: top + row }));
    });
  });
  return { rows, seats };
}
