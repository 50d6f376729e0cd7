/** Places the lanes with their cards, and the row of Sentinels below them. */
import { sum } from 'd3-array';
import { bottomOf, rightOf, type Box } from '../cards/Box.ts';
import {
  LINE_HEIGHT,
  TAG_HEIGHT,
  type PileArea,
  type PlacedCard,
  type PlacedLane,
} from '../cards/CardsLayout.ts';
import { lengthAt, type LayoutPlan, type Stretch } from './LayoutPlan.ts';
import type { Block, HorizontalExtent, Widths } from './planWidths.ts';
import type { Seat, SeatedLane } from './seatNodes.ts';

/** The heights of a row of cards, and the room between two lanes. */
type Heights = Readonly<Record<'above' | 'card' | 'below' | 'between', number>>;

const HEAD = { x: 0.6, width: 7.1, height: 2.2, laneHeightMin: 3 };
/** A pile keeps this distance from the cards, which leaves room for a link to turn or to end in an arrowhead. */
const PILE_INSET = 1.05;
/** A link to a stacked card needs this width to reach the card's height. */
export const FAN_WIDTH = 4.5;
/** A pile above a card leaves this much room at its left for a link. */
const LINK_ROOM = 2;
/** A node is a target for a finger, so thin lanes are at least this far apart. */
const PITCH_PX_MIN = 24;

function heightsOf(plan: LayoutPlan, shard: number, share: number): Heights {
  const { shape, area, isNarrow, hasHead } = plan;
  const at = (range: Stretch): number => lengthAt(range, share);
  const lines = linesOf(plan, shard);
  const headRoom: Stretch | null = isNarrow && hasHead ? [2.3, 3.1] : null;
  if (lines === 0) {
    const card = PITCH_PX_MIN / area.fontPx - 0.35;
    const above = at(headRoom ?? [0.1, 0.75]);
    return { above, card: at([card, 2.6]), below: at([0.1, 0.75]), between: at([0.15, 0.5]) };
  }
  const body = (lines - 1) * LINE_HEIGHT + (lines > 1 || shape.isStaged ? 0.25 : 0);
  return {
    above: at(headRoom ?? [0.6, 1.07]),
    card: body + at([4.05, isNarrow ? 4.4 : 5.43]),
    below: at([1, isNarrow ? 1.5 : 1.07]),
    between: at([0.35, isNarrow ? 0.6 : 0.86]),
  };
}

function linesOf({ lines, shape }: LayoutPlan, shard: number): number {
  return shard === shape.enlarged ? Math.max(1, lines) : lines;
}

function lanesOfBlock(
  { seating: { lanes }, blocks }: LayoutPlan,
  block: number,
): readonly SeatedLane[] {
  const count = Math.ceil(lanes.length / blocks);
  return lanes.slice(block * count, (block + 1) * count);
}

/** The height of the highest block. */
export function lanesHeightOf(plan: LayoutPlan, share: number): number {
  const heightOf = (block: number): number =>
    sum(
      lanesOfBlock(plan, block).map(({ shard, rows }, at) => {
        const { above, card, below, between } = heightsOf(plan, shard, share);
        return rows * (above + card + below) + (at > 0 ? between : 0);
      }),
    );
  return Math.max(...Array.from({ length: plan.blocks }, (_, block) => heightOf(block)));
}

export interface PlacedLanes {
  readonly lanes: readonly PlacedLane[];
  readonly cards: readonly PlacedCard[];
}

/** @param padding further room at the top and at the bottom of every lane */
export function placeLanes(
  plan: LayoutPlan,
  widths: Widths,
  top: number,
  share: number,
  padding: number,
): PlacedLanes {
  const lanes: PlacedLane[] = [];
  const cards: PlacedCard[] = [];
  for (const [index, block] of widths.blocks.entries()) {
    let y = top;
    for (const [at, seated] of lanesOfBlock(plan, index).entries()) {
      const heights = heightsOf(plan, seated.shard, share);
      const pitch = heights.above + heights.card + heights.below;
      y += at > 0 ? heights.between : 0;
      const box = { x: block.x, y, width: block.width, height: seated.rows * pitch + 2 * padding };
      const row = { plan, block, seated, heights, top: y + padding, width: widths.card };
      cards.push(...seated.seats.map((seat) => ({ ...placeCard(row, seat), lane: lanes.length })));
      lanes.push({ ...box, shard: seated.shard, head: headOf(row, box) });
      y += box.height;
    }
  }
  return { lanes, cards };
}

interface LaneRoom {
  readonly plan: LayoutPlan;
  readonly block: Block;
  readonly seated: SeatedLane;
  readonly heights: Heights;
  readonly top: number;
  /** The width of a card. */
  readonly width: number;
}

function headOf({ plan, block, top, heights }: LaneRoom, lane: Box): Box | null {
  if (!plan.hasHead || !plan.shape.hasSlots) return null;
  const { width, height } = HEAD;
  if (plan.isNarrow) {
    const y = top + (heights.above - height) / 2;
    return { x: (block.columns[0] ?? 0) + 0.15, y, width, height: height - 0.45 };
  }
  const bottom = lane.y + lane.height / 2 - 0.7;
  const y = Math.max(lane.y + 0.1, bottom - height);
  return lane.height < HEAD.laneHeightMin
    ? null
    : { x: lane.x + HEAD.x, y, width, height: bottom - y };
}

function placeCard(room: LaneRoom, seat: Seat): Omit<PlacedCard, 'lane'> {
  const { plan, block, seated, heights, top, width } = room;
  const y = top + seat.row * (heights.above + heights.card + heights.below) + heights.above;
  const box = { x: block.columns[seat.column] ?? 0, y, width, height: heights.card };
  const lines = linesOf(plan, seated.shard);
  const tags = { x: box.x, y: bottomOf(box) - 0.4, width, height: TAG_HEIGHT };
  return {
    ...box,
    node: seat.node,
    lines,
    tags: lines > 0 ? tags : null,
    piles: pilesOf(room, seat, box),
  };
}

function pilesOf(room: LaneRoom, seat: Seat, card: Box): PlacedCard['piles'] {
  const { plan, block, seated, heights, top } = room;
  if (!plan.shape.hasPiles) return { left: null, right: null };
  if (plan.isNarrow && plan.hasHead) {
    const area = areaAbove(room, seat, card);
    return { left: area, right: area };
  }
  const pitch = heights.above + heights.card + heights.below;
  const areaIn = (space: HorizontalExtent | null | undefined, towards: -1 | 1): PileArea | null => {
    if (!space) return null;
    const column = seat.column + towards;
    const isShared =
      block.before[Math.max(seat.column, column)] === block.after[Math.min(seat.column, column)];
    const facing = isShared ? seated.seats.filter((one) => one.column === column) : [];
    const own = seated.seats.filter((one) => one.column === seat.column);
    // The links of one card fan out to a stack, and its piles stand on the straight part of the first.
    const row = facing.length > own.length ? (facing[0]?.row ?? 0) : seat.row;
    const fan =
      facing.length > 0 && facing.length !== own.length
        ? Math.min(FAN_WIDTH, space.width * 0.35)
        : 0;
    const startsLeft = facing.length > own.length === (towards === 1);
    const inset = Math.min(PILE_INSET, space.width / 6);
    const height = Math.min(heights.card + 1, pitch - 0.2);
    const y = top + row * pitch + heights.above + (heights.card - height) / 2;
    const x = space.x + inset + (startsLeft ? fan : 0);
    return { x, y, width: space.width - 2 * inset - fan, height, isAbove: false };
  };
  return {
    left: areaIn(block.before[seat.column], -1),
    right: areaIn(block.after[seat.column], 1),
  };
}

/** In a lane of one row, the cards of a side share the room above them. A stacked card has its own. */
function areaAbove({ plan, block, seated, heights }: LaneRoom, { row }: Seat, card: Box): PileArea {
  const firstColumn = block.columns[0] ?? 0;
  const gapBefore = block.gaps.findLast(({ x }) => x < card.x);
  const gapAfter = block.gaps.find(({ x }) => x > card.x);
  const isStacked = seated.rows > 1;
  const left = isStacked ? card.x : gapBefore ? gapBefore.x + gapBefore.width + 1 : firstColumn;
  const right = isStacked ? rightOf(card) : (gapAfter?.x ?? block.x + block.width) - 0.6;
  const isBesideHead = plan.shape.hasSlots && left === firstColumn && row < 1;
  const x = Math.min(right, left + (isBesideHead ? HEAD.width + 0.5 : LINK_ROOM));
  return {
    x,
    y: card.y - heights.above + 0.15,
    width: right - x,
    height: heights.above - 0.75,
    isAbove: true,
  };
}
