/** Lays out the clients and up to three nodes of one shard in the order in which a write travels. */
import { bottomOf, boxAround, rightOf, type Box } from './Box.ts';
import {
  cardHeight,
  type Area,
  type CardsLayout,
  type CardsShape,
  type Divider,
  type PlacedCard,
  type StackedCard,
  type Staging,
} from './CardsLayout.ts';
import { heightBeside } from './placeClients.ts';

const MARGIN = 1;
const GAP = 2.8;
/** The gap between two cards that no arrow joins. */
const SIBLING_GAP = 0.8;
const LABEL_HEIGHT = 1.6;
const CARD_WIDTH = { least: 15, most: 19, leastWide: 24, mostWide: 34 };
const CLIENTS = { width: 10.5, phoneHeight: 1.8 };
const CONSOLE_HEIGHT = { wanted: 13, phone: 7.6 };

type Placed = Pick<CardsLayout, 'cards' | 'clients' | 'dividers'>;

/** Returns null if the parts do not fit, or if a partition does not set the first node apart. */
export function layoutCloseUp(
  shape: CardsShape,
  staging: Staging,
  area: Area,
  isPhone: boolean,
): CardsLayout | null {
  const sides = shape.bands.map(({ stacks }) => stacks.flat());
  const [first, ...others] = sides.flat().toSorted((a, b) => a.node - b.node);
  const isApart = sides.some((side) => side.length === 1 && side[0] === first);
  if (first === undefined || sides.length > 2 || (sides.length === 2 && !isApart)) return null;
  const labelWidth = sides.length === 2 ? shape.dividerWidth : 0;
  const parts = {
    ...staging,
    first,
    others,
    labelWidth,
    hasClients: shape.hasClients,
    clientsHeight: heightBeside(shape),
  };
  const placed = isPhone ? placeDown(parts, area) : placeAcross(parts, area);
  return placed && { ...area, ...placed, bands: [], bar: null, channel: { x: 0.6, y: 0.6 } };
}

interface Parts extends Staging, Pick<CardsShape, 'hasClients'> {
  readonly clientsHeight: number;
  readonly first: StackedCard;
  readonly others: readonly StackedCard[];
  /** The width of the partition's label, or 0 without a partition. */
  readonly labelWidth: number;
}

function placeAcross(parts: Parts, area: Area): Placed | null {
  const { first, others, labelWidth, hasConsole, hasClients, isWide, clientsHeight } = parts;
  const columns = 1 + Number(others.length > 0);
  const fixed = hasClients && !hasConsole ? CLIENTS.width + GAP : 0;
  const shared = area.width - 2 * MARGIN - fixed - (columns - Number(!hasConsole)) * GAP;
  const even = Math.min(CARD_WIDTH.most, shared / (columns + Number(hasConsole)));
  const consoleWidth = hasConsole ? even : 0;
  const width = isWide ? Math.min(CARD_WIDTH.mostWide, (shared - consoleWidth) / columns) : even;
  const own = cardHeight(first.lines);
  const stacked = others.length * (own + SIBLING_GAP) - SIBLING_GAP;
  const above = labelWidth > 0 ? LABEL_HEIGHT + 0.3 : 0;
  const room = area.height - above - MARGIN;
  const height = Math.max(own, stacked, hasConsole ? Math.min(room, CONSOLE_HEIGHT.wanted) : 0);
  const isNarrow = even < CARD_WIDTH.least || (isWide && width < CARD_WIDTH.leastWide);
  if (isNarrow || Math.max(height, fixed > 0 ? clientsHeight : 0) > room) return null;
  const before = hasConsole ? consoleWidth + GAP : fixed;
  const left = (area.width - before - columns * (width + GAP) + GAP) / 2;
  const y = Math.max(above + MARGIN / 2, (area.height - height) / 2);
  const main = { ...first, x: left + before, y, width, height };
  const each = (height + SIBLING_GAP) / Math.max(1, others.length) - SIBLING_GAP;
  const rest = others.map((card, at) => ({
    ...card,
    x: rightOf(main) + GAP,
    y: y + at * (each + SIBLING_GAP),
    width,
    height: each,
  }));
  const x = rightOf(main) + GAP / 2;
  const label = boxAround({ x, y: y - above + LABEL_HEIGHT / 2 }, labelWidth, LABEL_HEIGHT);
  const clients = hasConsole
    ? { x: left, y, width: consoleWidth, height }
    : {
        x: left,
        y: y + (height - clientsHeight) / 2,
        width: CLIENTS.width,
        height: clientsHeight,
      };
  return placedOf(parts, [main, ...rest], clients, { x, y: y - 0.3, width: 0, height, label });
}

function placeDown(parts: Parts, area: Area): Placed | null {
  const { first, others, labelWidth, hasConsole, hasClients } = parts;
  const width = area.width - 2 * MARGIN;
  const own = cardHeight(first.lines);
  const gap = GAP - 1;
  const least = hasConsole ? CONSOLE_HEIGHT.phone : hasClients ? CLIENTS.phoneHeight : -gap;
  const needed = least + gap + own + (others.length > 0 ? gap + own : 0);
  const spare = area.height - MARGIN - needed;
  if (spare < 0) return null;
  const grown = hasConsole ? Math.min(spare, CONSOLE_HEIGHT.wanted - least) : 0;
  const top = (area.height - needed - grown) / 2;
  const clients = { x: MARGIN, y: top, width, height: least + grown };
  const main = { ...first, x: MARGIN, y: bottomOf(clients) + gap, width, height: own };
  const each = (width + SIBLING_GAP) / Math.max(1, others.length) - SIBLING_GAP;
  const rest = others.map((card, at) => ({
    ...card,
    x: MARGIN + at * (each + SIBLING_GAP),
    y: bottomOf(main) + gap,
    width: each,
    height: own,
  }));
  const y = bottomOf(main) + gap / 2;
  const label = boxAround({ x: area.width / 2, y }, labelWidth, LABEL_HEIGHT);
  return placedOf(parts, [main, ...rest], clients, { x: MARGIN, y, width, height: 0, label });
}

function placedOf(
  { hasClients, hasConsole, labelWidth }: Parts,
  cards: readonly PlacedCard[],
  clients: Box,
  divider: Divider,
): Placed {
  return {
    cards,
    clients: hasClients || hasConsole ? clients : null,
    dividers: labelWidth > 0 ? [divider] : [],
  };
}
