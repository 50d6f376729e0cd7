/** Chooses the arrangement and the font size at which the cards show the most. */
import { clamp } from './Box.ts';
import type { Area, CardsLayout, CardsShape } from './CardsLayout.ts';
import { layoutColumns } from './layoutColumns.ts';
import { layoutPacked, layoutPair, layoutPhone } from './layoutRows.ts';

/** Larger deployments are drawn as a ring. */
export const CARD_NODES_MAX = 24;

export interface Room {
  readonly widthPx: number;
  readonly heightPx: number;
  /** The size of the surrounding text, and the smallest size that may be used. */
  readonly basePx: number;
  readonly leastPx: number;
  /** Whether cards that do not fit scroll, as on a phone, instead of giving way to the ring. */
  readonly canScroll?: boolean;
}

/** Below this width in em, a picture has rows instead of columns. */
const PHONE_WIDTH = 40;
const PAIR_WIDTH_MIN = 62;
/** The size in em at which three shards with one replica each have room for everything. */
const ROOMY = { width: 80, height: 33 };
const GROWTH_MAX = 1.4;

export function isPhoneRoom({ widthPx, basePx }: Room): boolean {
  return widthPx / basePx < PHONE_WIDTH;
}

/** Returns null if the cards do not fit. On a phone they always do, because the user can scroll. */
export function layoutCards(shape: CardsShape, room: Room): CardsLayout | null {
  if (isPhoneRoom(room)) return layoutPhone(shape, areaOf(room, Math.max(room.leastPx, 13)));
  const [largest] = areasOf(room);
  const pair = largest && isPair(shape, largest) ? layoutPair(shape, largest) : null;
  const fitted = pair ?? layoutInColumns(shape, room) ?? layoutInRows(shape, room);
  return fitted ?? (room.canScroll ? layoutPhone(shape, areaOf(room, room.leastPx)) : null);
}

export function layoutInRows(shape: CardsShape, room: Room): CardsLayout | null {
  return firstFit(areasOf(room), (one) => layoutPacked(shape, one));
}

/** Prefers more lines on the troubled shard's cards to a font that is larger than the page's. */
export function layoutInColumns(shape: CardsShape, room: Room): CardsLayout | null {
  const layouts = areasOf(room).flatMap((area) => layoutColumns(shape, area) ?? []);
  const focused = shape.bands.flatMap(({ stacks }) => stacks[shape.focus] ?? []);
  const hasLines = (count: number): CardsLayout | undefined =>
    layouts.find(
      ({ fontPx, cards }) =>
        fontPx >= room.basePx - 1 &&
        cards.every(
          ({ node, lines }) => lines >= count || !focused.some((one) => one.node === node),
        ),
    );
  return hasLines(3) ?? hasLines(2) ?? hasLines(1) ?? layouts[0] ?? null;
}

/** Lays out the nodes of one shard below each other. The user scrolls if they do not fit. */
export function layoutOneShard(shape: CardsShape, room: Room): CardsLayout {
  const area = areaOf(room, room.basePx);
  return layoutColumns(shape, area) ?? layoutInRows(shape, room) ?? layoutPhone(shape, area);
}

function isPair({ bands, hasSentinels }: CardsShape, { width }: Area): boolean {
  const stacks = bands.flatMap((band) => band.stacks);
  const isOneStack = stacks.length === 1 && !hasSentinels;
  return isOneStack && stacks.flat().length <= 2 && width >= PAIR_WIDTH_MIN;
}

/** The picture's size at each font size that may be used, largest font first. */
function areasOf(room: Room): readonly Area[] {
  const { widthPx, heightPx, basePx, leastPx } = room;
  const roomyPx = Math.min(widthPx / ROOMY.width, heightPx / ROOMY.height);
  const mostPx = Math.max(leastPx, Math.floor(clamp(roomyPx, basePx, basePx * GROWTH_MAX)));
  const count = Math.floor(mostPx - leastPx) + 1;
  return Array.from({ length: count }, (_, less) => areaOf(room, mostPx - less));
}

function areaOf({ widthPx, heightPx }: Room, fontPx: number): Area {
  return { width: widthPx / fontPx, height: heightPx / fontPx, fontPx };
}

function firstFit(
  areas: readonly Area[],
  layout: (area: Area) => CardsLayout | null,
): CardsLayout | null {
  return areas.reduce<CardsLayout | null>((found, area) => found ?? layout(area), null);
}
