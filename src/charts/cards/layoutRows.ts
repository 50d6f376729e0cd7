/**
 * Lays out each shard as a row of cards. This suits a phone, two servers that stand side by side,
 * and partitions with too many sides for columns.
 */
import {
  CARD_WIDTH_MIN,
  cardHeight,
  type Area,
  type BandShape,
  type CardsLayout,
  type CardsShape,
  type PlacedCard,
  type StackedCard,
} from './CardsLayout.ts';
import {
  hasBands,
  lanesOf,
  withHeadingsBeside,
  stackBands,
  widestThatFits,
  type Arrangement,
  type Lanes,
} from './stackBands.ts';

const GAPS = [2.6, 1.8, 1.2, 0.8, 0.5];
const PAIR_WIDTH_MAX = 62;
const PAIR_GAP = 5;
const GAP_X = 1.2;
const PHONE_CARDS_MAX = 3;
const PHONE_GAP = 0.8;

interface Grid {
  readonly perRow: number;
  readonly lines: number;
  /** Whether a shard may begin in the row of the previous one. */
  readonly isPacked: boolean;
}

/** Lays out one or two servers beside their clients, or returns null if they do not fit. */
export function layoutPair(shape: CardsShape, area: Area): CardsLayout | null {
  const perRow = shape.bands[0]?.stacks.flat().length ?? 1;
  const lanes = lanesOf(shape, area, true, (PAIR_WIDTH_MAX * perRow) / 2);
  for (const lines of [6, 5, 4, 3, 2]) {
    const arrangement = arrange(
      shape,
      { lanes, gapX: PAIR_GAP },
      { perRow, lines, isPacked: true },
    );
    const layout = widestThatFits(shape, area, arrangement, GAPS);
    if (layout !== null) return layout;
  }
  return null;
}

/** Packs the shards into as few rows as necessary, or returns null if they do not fit. */
export function layoutPacked(shape: CardsShape, area: Area): CardsLayout | null {
  const wide = lanesOf(shape, area, false, Infinity);
  for (const lanes of hasBands(shape) ? [wide, withHeadingsBeside(wide, shape)] : [wide])
    for (const lines of [1, 0])
      for (let perRow = 2; perRow <= mostAcross(lanes); perRow++) {
        const grid = { perRow, lines, isPacked: true };
        const arrangement = arrange(shape, { lanes, gapX: GAP_X }, grid);
        const layout = widestThatFits(shape, area, arrangement, GAPS);
        if (layout !== null) return layout;
      }
  return null;
}

/** Gives each shard its own row if there is room. The layout may be taller than the area. */
export function layoutPhone(shape: CardsShape, area: Area): CardsLayout {
  const lanes = lanesOf(shape, area, false, Infinity);
  const longest = Math.max(...shape.bands.flatMap(({ stacks }) => stacks.map((one) => one.length)));
  const most = Math.min(PHONE_CARDS_MAX, mostAcross(lanes));
  const perRow = Math.min(most, longest);
  const apart = (lines: number): Grid => ({ perRow, lines, isPacked: false });
  const packed = (lines: number, count: number): Grid => ({ perRow: count, lines, isPacked: true });
  const across = (grid: Grid): Arrangement => arrange(shape, { lanes, gapX: GAP_X }, grid);
  for (const grid of [...[5, 3, 2, 1].map(apart), packed(1, 2), packed(1, most), packed(0, 2)]) {
    const layout = widestThatFits(shape, area, across(grid), GAPS.slice(0, -1));
    if (layout !== null) return layout;
  }
  // The selected card stays small if it would push other cards out of view.
  const small = shape.expanded && layoutPhone({ ...shape, expanded: null }, area);
  if (small && small.height <= area.height) return small;
  return stackBands(shape, area, across(longest > 1 ? apart(1) : packed(1, most)), PHONE_GAP);
}

function mostAcross({ width }: Lanes): number {
  return Math.max(1, Math.floor((width + GAP_X) / (CARD_WIDTH_MIN + GAP_X)));
}

function arrange(shape: CardsShape, across: Omit<Arrangement, 'place'>, grid: Grid): Arrangement {
  const { lanes, gapX } = across;
  const { expanded } = shape;
  const width = (lanes.width - (grid.perRow - 1) * gapX) / grid.perRow;
  const place = (band: BandShape, gap: number): readonly PlacedCard[] => {
    let y = 0;
    return rowsOf(band, grid, expanded?.node ?? -1).flatMap((row) => {
      const isExpanded = expanded !== null && row[0]?.node === expanded.node;
      const wanted = Math.max(...row.map((card) => card.lines));
      const lines = isExpanded ? expanded.lines : Math.min(grid.lines, wanted);
      const size = { lines, y, width: isExpanded ? lanes.width : width, height: cardHeight(lines) };
      y += size.height + gap;
      return row.map(({ node }, at) => ({ ...size, node, x: lanes.left + at * (width + gapX) }));
    });
  };
  return { ...across, place };
}

function rowsOf({ stacks }: BandShape, grid: Grid, expanded: number): readonly StackedCard[][] {
  const rows: StackedCard[][] = [];
  for (const stack of stacks)
    for (const [at, card] of stack.entries()) {
      const row = rows.at(-1) ?? [];
      const needed = at > 0 ? 1 : grid.isPacked ? Math.min(stack.length, grid.perRow) : Infinity;
      const isAlone = card.node === expanded || row[0]?.node === expanded;
      if (row.length > 0 && !isAlone && row.length + needed <= grid.perRow) row.push(card);
      else rows.push([card]);
    }
  return rows;
}
