/** Decides which of a node's last writes its card has room for. */
import { chooseCells, widthOfCells } from '../../../charts/cards/chooseCells.ts';
import type { WriteCell, WriteRow } from '../../../protocol/LastWrites.ts';
import { longestOf, say, sayCount, type Phrase } from './Phrase.ts';
import { isFormer } from './readData.ts';
import type { Fit } from './useFit.ts';

/** The padding, the border and the margin of a cell. */
const CELL_PADDING = 0.75;
const FORK_WIDTH = 0.7;
/** A row keeps room for this many cells before it gets a label. */
const LABELLED_CELLS = 5;
/** The share of a forked row that the writes after the fork may take. */
const OWN_SHARE = 0.62;

export interface FittedWrites {
  readonly label: string;
  readonly cellWidth: number;
  /** The writes before the fork. */
  readonly shared: readonly WriteCell[];
  readonly isForked: boolean;
  readonly cells: readonly WriteCell[];
  /** Stands for the writes after the fork if they are too many to show each. */
  readonly block: { readonly text: string; readonly cell: WriteCell } | null;
}

export function cellLabel(number: number): string {
  return `#${number}`;
}

export function fitWrites(
  row: WriteRow,
  alike: readonly (readonly WriteCell[])[],
  width: number,
  fit: Fit,
): FittedWrites {
  const labels = [...row.shared, ...row.cells].map(({ number }) => cellLabel(number));
  const cellWidth = Math.max(...labels.map((text) => fit.measure(text, true))) + CELL_PADDING;
  const title = longestOf(
    fit.t,
    say(isFormer(row) ? `cards.writes_${row.kind}` : 'cards.lastWrites'),
  );
  const titleWidth = fit.measure(title) + 0.5;
  const hasLabel = width - titleWidth >= cellWidth * (isFormer(row) ? 2 : LABELLED_CELLS);
  const room = width - (hasLabel ? titleWidth : 0);
  const common = { label: hasLabel ? title : '', cellWidth, isForked: row.shared.length > 0 };
  if (!common.isForked)
    return {
      ...common,
      shared: [],
      cells: chooseCells(row.cells, alike, room, cellWidth),
      block: null,
    };
  const ownRoom = (room - FORK_WIDTH) * (room < 3 * cellWidth ? 1 : OWN_SHARE);
  const isWhole = row.added + row.missing <= row.cells.length;
  const fitsAll = isWhole && widthOfCells(row.cells, cellWidth) <= ownRoom;
  const [text = ''] = fitsAll ? [] : fit.all(summaryOf(row), ownRoom - CELL_PADDING);
  const block = text === '' ? null : { text, cell: firstOf(row) };
  const cells = block ? [] : chooseCells(row.cells, alike, ownRoom, cellWidth);
  const left = room - FORK_WIDTH - (block ? ownRoom : widthOfCells(cells, cellWidth));
  return {
    ...common,
    shared: chooseCells(row.shared, [row.shared], left, cellWidth),
    cells,
    block,
  };
}

/** The writes after the fork can be counted in one block if the node has them all, in one state. */
function summaryOf({ cells, added, missing }: WriteRow): readonly Phrase[] {
  const [status, other] = new Set(cells.map((cell) => cell.status));
  if (added === 0 || other !== undefined || (missing > 0 && status !== 'safe')) return [];
  if (status === 'safe') return [sayCount('cards.added', 'strong', added)];
  // The card counts all its unsafe writes in another line, and some of them may precede the fork.
  return [say(status === 'lost' ? 'cards.ownLost' : 'cards.ownAtRisk', 'lost')];
}

function firstOf({ cells }: WriteRow): WriteCell {
  return cells[0] as WriteCell;
}
