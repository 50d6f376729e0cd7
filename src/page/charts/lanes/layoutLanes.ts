/** Chooses the level of detail, the arrangement and the font size at which the picture shows the most. */
import { sum } from 'd3-array';
import { clamp } from '../cards/Box.ts';
import type { CardsLayout, CardsShape, PictureArea } from '../cards/CardsLayout.ts';
import { placePlan } from './placePlan.ts';
import type { LayoutPlan } from './LayoutPlan.ts';
import { seatNodes, type Seating } from './seatNodes.ts';

export interface Room {
  readonly widthPx: number;
  readonly heightPx: number;
  /** The size of the surrounding text, and the smallest size that may be used. */
  readonly basePx: number;
  readonly leastPx: number;
}

const PHONE_WIDTH = 40;
/** In a narrower picture, the clients stand above the lanes. */
const BESIDE_WIDTH_MIN = 52;
/** The size in em at which three shards with one replica each have room for everything. */
const ROOMY = { width: 92, height: 25.5 };
const GROWTH_MAX = 1.45;
/** The least width in em of a lesson step's picture, which limits its font size. */
const STAGED_WIDTH_MIN = { desktop: 60, phone: 25 };
/** The room beside a name for the card's padding and its crown. */
const GLYPH_WIDTH = 2.9;
/** The room beside a name for the card's padding, its role and its crown. */
const ROLE_WIDTH = 7.2;
const BLOCKS_MAX = 4;

type Level = Pick<
  LayoutPlan,
  'lines' | 'cardWidthMin' | 'spaceMin' | 'blocks' | 'hasHead' | 'hasStems'
>;

export function isPhoneRoom({ widthPx, basePx }: Room): boolean {
  return widthPx / basePx < PHONE_WIDTH;
}

/** The layout is higher than the room if even the thinnest lanes do not fit, and the user then scrolls. */
export function layoutLanes(shape: CardsShape, room: Room): CardsLayout {
  const areas = areasOf(shape, room);
  const seatings = seatingsOf(shape);
  const lowestFirst = seatings.toSorted((a, b) => rowsOf(a) - rowsOf(b));
  const isNarrowRoom = room.widthPx / room.basePx < BESIDE_WIDTH_MIN;
  for (const isNarrow of isNarrowRoom ? [true] : [false, true])
    for (const level of levelsOf(shape, isNarrow))
      for (const area of areas)
        for (const seating of level.lines > 0 ? seatings : lowestFirst) {
          const layout = placePlan({ ...level, shape, area, seating, isNarrow });
          if (layout !== null) return layout;
        }
  return layoutScrolling(shape, areas.at(-1) as PictureArea, seatings);
}

/** The picture's size at each font size that may be used, largest font first. */
function areasOf({ isStaged }: CardsShape, room: Room): readonly PictureArea[] {
  const { widthPx, heightPx, basePx, leastPx } = room;
  const mostPx = isStaged
    ? widthPx / STAGED_WIDTH_MIN[isPhoneRoom(room) ? 'phone' : 'desktop']
    : clamp(Math.min(widthPx / ROOMY.width, heightPx / ROOMY.height), basePx, basePx * GROWTH_MAX);
  const count = Math.max(0, Math.floor(mostPx - leastPx)) + 1;
  return Array.from({ length: count }, (_, less) => {
    const fontPx = leastPx + count - 1 - less;
    return { width: widthPx / fontPx, height: heightPx / fontPx, fontPx };
  });
}

/** Full cards of replicas are stacked if there is room for that. A shard's first node joins the stack only as a last resort. */
function seatingsOf(shape: CardsShape): readonly Seating[] {
  const most = Math.max(2, ...shape.lanes.map(({ members }) => members.length + 1));
  const counts = [...Array.from({ length: most - 1 }, (_, at) => at + 2), 1];
  const seatings = counts.map((across) => seatNodes(shape, across));
  return [...new Map(seatings.map((seating) => [JSON.stringify(seating), seating])).values()];
}

function rowsOf({ lanes }: Seating): number {
  return sum(lanes.map(({ rows }) => rows));
}

/** Lists the levels of detail, best first. */
function levelsOf(shape: CardsShape, isNarrow: boolean): readonly Level[] {
  const { nameWidth, isWide, isStaged, hasSlots, hasPiles, sentinels } = shape;
  // Under Sentinel, a narrow card needs two lines for a replica's priority and offset.
  const wanted =
    shape.lines + Number(isNarrow && isStaged && sentinels.length > 0 && shape.lines > 1);
  const withRole = nameWidth + ROLE_WIDTH - (isNarrow ? 1.6 : 0);
  const bare = nameWidth * 0.75 + GLYPH_WIDTH;
  // With clients at both edges, the piles beside the gap need the heads' room.
  const hasTwoEdges =
    shape.clients.some(({ side }) => side > 0) && shape.clients.some(({ side }) => side <= 0);
  const heads = (isNarrow ? hasSlots || hasPiles : hasSlots && !hasTwoEdges)
    ? [true, false]
    : [false];
  const level = (lines: number, cardWidthMin: number, spaceMin: number, blocks = 1): Level[] =>
    heads.map((hasHead) => ({
      lines,
      cardWidthMin,
      spaceMin,
      blocks,
      hasHead,
      hasStems: blocks === 1,
    }));
  const roomyWidth = Math.max(withRole, isWide ? 22 : wanted > 1 ? 14 : 0);
  const full = Array.from({ length: wanted }, (_, less) => [
    ...level(wanted - less, roomyWidth, isNarrow ? 2.6 : 9),
    ...level(wanted - less, roomyWidth, isNarrow ? 1.6 : 5),
    ...level(wanted - less, withRole, isNarrow ? 1.6 : 2.6),
  ]);
  const blocks = Array.from(
    { length: Math.min(BLOCKS_MAX, shape.lanes.length) },
    (_, at) => at + 1,
  );
  return [
    ...full.flat(),
    ...level(0, bare + 2, 2.6),
    ...level(0, bare, 1.3).slice(-1),
    ...blocks
      .flatMap((count) => level(0, bare, 1.3, count).slice(-1))
      .map((one) => ({ ...one, hasStems: false })),
    // A phone has room for four sides only if their gaps are narrow.
    ...(isNarrow ? level(0, bare, 0.6).slice(-1) : []).map((one) => ({ ...one, hasStems: false })),
  ];
}

/** Takes the lowest layout. If the room is too narrow for any, the user scrolls sideways. */
function layoutScrolling(
  shape: CardsShape,
  area: PictureArea,
  seatings: readonly Seating[],
): CardsLayout {
  const levels = levelsOf(shape, true).filter(({ lines, hasHead }) => lines === 0 && !hasHead);
  const [lowest] = levels
    .flatMap((level) =>
      seatings.flatMap(
        (seating) => placePlan({ ...level, shape, area, seating, isNarrow: true }, true) ?? [],
      ),
    )
    .toSorted((a, b) => a.height - b.height);
  return lowest ?? layoutScrolling(shape, { ...area, width: area.width + GLYPH_WIDTH }, seatings);
}

/** Whether every card has its lines, and every server has room for its piles. */
export function isComplete({ lines, hasPiles }: CardsShape, { cards }: CardsLayout): boolean {
  const hasRoom = ({ piles: { left, right } }: CardsLayout['cards'][number]): boolean =>
    !hasPiles || Math.max(left?.width ?? 0, right?.width ?? 0) >= 6;
  return cards.every((card) => card.lane < 0 || (card.lines >= lines && hasRoom(card)));
}
