/** Divides the picture's width between the clients, the bands that lead to the lanes, and the cards. */
import { sum } from 'd3-array';
import { clamp } from '../cards/Box.ts';
import type { ClientShape } from '../cards/CardsLayout.ts';
import { edgeOf, stemOwnerAt } from './clientEdges.ts';
import { lengthAt, shareWithin, type LayoutPlan, type Stretch } from './LayoutPlan.ts';

export interface HorizontalExtent {
  readonly x: number;
  readonly width: number;
}

export interface Widths {
  readonly margin: number;
  /** The widths of the clients' columns, or of their stems. */
  readonly left: number;
  readonly right: number;
  readonly card: number;
  readonly blocks: readonly Block[];
}

/** The horizontal positions that the lanes of one block share. */
export interface Block extends HorizontalExtent {
  /** The left edge of each column of cards. */
  readonly columns: readonly number[];
  /** The free room before each column, and after it. */
  readonly before: readonly (HorizontalExtent | null)[];
  readonly after: readonly (HorizontalExtent | null)[];
  readonly bands: readonly HorizontalExtent[];
  readonly gaps: readonly (HorizontalExtent & { readonly side: number })[];
}

export const STEM_WIDTH = 2.9;
const FUNNEL: Stretch = [3, 8];
const NARROW_FUNNEL = 0.8;
/** The lane's start has room for the shard's slots, or else only for a no-entry sign. */
const LEAD: Readonly<Record<'head' | 'plain' | 'narrow', Stretch>> = {
  head: [9, 9.1],
  plain: [2.2, 2.3],
  narrow: [1.2, 2],
};
const TAIL: Stretch = [0.7, 1.7];
const GAP: Stretch = [1.8, 2.9];
const BLOCK_GAP = 1;
const SPACE_ROOMY = 15;
/** The room on each side of a partition's gap, as a share of the distance between two columns. */
const BESIDE_GAP = 0.9;
const CLIENT_WIDTHS: Readonly<Record<ClientShape['kind'], Stretch>> = {
  you: [10, 12.3],
  clients: [9, 12.3],
  instance: [9, 12.3],
  application: [13, 14.5],
  console: [15, 19],
};
const MAP_WIDTH: Stretch = [1.5, 4.8];

export function planWidths(plan: LayoutPlan): Widths | null {
  const { area, blocks } = plan;
  const margin = clamp(area.width / 57, 0.8, 1.7);
  const sizesAt = (share: number): Sizes => sizesOf(plan, share);
  const widthAt = (share: number): number => {
    const sizes = sizesAt(share);
    const edges = sizes.left + sizes.leftFunnel + sizes.right + sizes.rightFunnel;
    return 2 * margin + edges + blocks * (placeBlock(plan, sizes, 0).width + BLOCK_GAP) - BLOCK_GAP;
  };
  const share = shareWithin(area.width, widthAt);
  if (share === null) return null;
  const sizes = sizesAt(share);
  // The distances between the cards take the width that is left.
  const narrowest = placeBlock(plan, sizes, 0).width;
  const spaces = placeBlock(plan, { ...sizes, space: sizes.space + 1 }, 0).width - narrowest;
  const spare = (area.width - widthAt(share)) / blocks;
  const widened = { ...sizes, space: sizes.space + spare / spaces };
  const x = margin + sizes.left + sizes.leftFunnel;
  return {
    ...sizes,
    margin,
    blocks: Array.from({ length: blocks }, (_, at) =>
      placeBlock(plan, widened, x + at * (narrowest + spare + BLOCK_GAP)),
    ),
  };
}

type Sizes = Readonly<
  Record<
    'left' | 'leftFunnel' | 'right' | 'rightFunnel' | 'card' | 'space' | 'lead' | 'tail' | 'gap',
    number
  >
>;

function sizesOf(plan: LayoutPlan, share: number): Sizes {
  const { shape, isNarrow, hasHead, blocks } = plan;
  const at = (range: Stretch): number => lengthAt(range, share);
  const widthAt = (edge: 'left' | 'right'): number => {
    if (isNarrow) return stemOwnerAt(plan, edge) ? STEM_WIDTH : 0;
    const own = shape.clients.filter((client) => edgeOf(plan, client) === edge);
    const widths = own.map(
      ({ kind, hasMap }) => at(CLIENT_WIDTHS[kind]) + (hasMap ? at(MAP_WIDTH) : 0),
    );
    return Math.max(0, ...widths);
  };
  const left = widthAt('left');
  const right = widthAt('right');
  const funnel = isNarrow || blocks > 1 ? NARROW_FUNNEL : at(FUNNEL);
  const lead = at(LEAD[isNarrow || blocks > 1 ? 'narrow' : hasHead ? 'head' : 'plain']);
  return {
    left,
    right,
    leftFunnel: left > 0 ? funnel : 0,
    rightFunnel: right > 0 ? funnel : 0,
    card: at([plan.cardWidthMin, Math.max(plan.cardWidthMin, roomyCardWidth(plan))]),
    space: at([plan.spaceMin, blocks > 1 ? 3 : SPACE_ROOMY]),
    lead,
    tail: right > 0 ? Math.min(lead, LEAD.plain[1]) : at(TAIL),
    gap: at([Math.min(GAP[0], 2 * plan.spaceMin), GAP[1]]),
  };
}

function roomyCardWidth({ shape, lines, seating }: LayoutPlan): number {
  if (shape.isWide) return 32;
  if (lines === 0) return shape.hasLoadLegend ? 15 : 10.7;
  const columns = sum(seating.columns);
  if (lines > 1 || columns === 1) return 20;
  return columns > 2 && shape.bands.length > 1 ? 12 : 16;
}

function placeBlock({ shape, seating, isNarrow }: LayoutPlan, sizes: Sizes, start: number): Block {
  const { card, space, lead, tail, gap } = sizes;
  const columns: number[] = [];
  const before: (HorizontalExtent | null)[] = [null];
  const after: (HorizontalExtent | null)[] = [];
  const gaps: (HorizontalExtent & { readonly side: number })[] = [];
  const edges = [start];
  let x = start + lead;
  const advance = (width: number): HorizontalExtent => ({ x: (x += width) - width, width });
  for (const [band, count] of seating.columns.entries())
    for (let column = 0; column < count; column++) {
      const side = shape.bands[band]?.side ?? 0;
      const isNewBand = column === 0 && band > 0;
      if (isNewBand && side !== shape.bands[band - 1]?.side) {
        after.push(advance(space * BESIDE_GAP));
        gaps.push({ ...advance(gap), side });
        edges.push(x - gap / 2);
        before.push(advance(space * BESIDE_GAP));
      } else if (columns.length > 0) {
        const between = advance(space);
        after.push(between);
        before.push(between);
        if (isNewBand) edges.push(x - space / 2);
      }
      columns.push(advance(card).x);
    }
  // A single column still needs room for its piles, which a narrow picture has above the cards.
  after.push(columns.length === 1 ? advance(isNarrow ? space / 10 : space) : null);
  edges.push(x + tail);
  const bands = seating.columns.map((_, at) => extentBetween(edges[at] ?? 0, edges[at + 1] ?? 0));
  return { ...extentBetween(start, x + tail), columns, before, after, bands, gaps };
}

function extentBetween(left: number, right: number): HorizontalExtent {
  return { x: left, width: right - left };
}
