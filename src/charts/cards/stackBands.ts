/** Stacks the slot bar, the clients and the bands from top to bottom. */
import { bottomOf, boxAround, clamp, type Box } from './Box.ts';
import {
  DISTRIBUTION_HEIGHT,
  type Area,
  type BandShape,
  type CardsLayout,
  type CardsShape,
  type Divider,
  type PlacedBand,
  type PlacedCard,
} from './CardsLayout.ts';

const PADDING = 0.55;
const BAR_HEIGHT = 2.1;
const LEGEND_HEIGHT = 1.3;
const HEADING_HEIGHT = 1.75;
const HEADING_GAP = 1;
const BAND_PADDING = 0.7;
const DIVIDER_HEIGHT = 1.8;
const BAND_GAP = 0.5;
const CLIENTS_ABOVE = { width: 20, height: 1.8 };
const CLIENTS_BESIDE = { width: 10.5, height: 4.6 };
const CLIENTS_BESIDE_GAP = 3;

/** The horizontal extents of the picture's parts. */
export interface Lanes {
  readonly margin: number;
  /** The extent of the cards. */
  readonly left: number;
  readonly width: number;
  /** The position of the clients if they stand beside the cards, or null if they are above them. */
  readonly clientsLeft: number | null;
  /** The room for the bands' headings to the left of the cards, or 0 if they are above the cards. */
  readonly headings: number;
}

/** @param widthMax the most that the cards can use. Narrower cards are centred. */
export function lanesOf(shape: CardsShape, area: Area, isBeside: boolean, widthMax: number): Lanes {
  const margin = clamp(area.width / 60, 1, 1.7);
  const inset = hasBands(shape) ? BAND_PADDING : 0;
  const side = isBeside && shape.hasClients ? CLIENTS_BESIDE.width + CLIENTS_BESIDE_GAP : 0;
  const available = area.width - (shape.reserved?.right ?? 0);
  const width = Math.min(widthMax, available - 2 * (margin + inset) - side);
  const left = (available - width + side) / 2;
  return { margin, left, width, clientsLeft: side > 0 ? left - inset - side : null, headings: 0 };
}

/** Moves the bands' headings beside the cards, which saves their height. */
export function withHeadingsBeside(lanes: Lanes, { bands }: CardsShape): Lanes {
  const widest = Math.max(...bands.map(({ headingWidth }) => headingWidth));
  const headings = Math.min(widest, lanes.width * 0.3) + HEADING_GAP;
  return { ...lanes, left: lanes.left + headings, width: lanes.width - headings, headings };
}

export interface Arrangement {
  readonly lanes: Lanes;
  readonly gapX: number;
  /** Places the cards of a band, with the first at y = 0 and `gap` between two rows. */
  readonly place: (band: BandShape, gap: number) => readonly PlacedCard[];
}

/** The layout's height exceeds that of the area if the cards do not fit. */
export function stackBands(
  shape: CardsShape,
  area: Area,
  arrangement: Arrangement,
  gap: number,
): CardsLayout {
  const { lanes, gapX, place } = arrangement;
  const { margin } = lanes;
  const barY = shape.load?.hasDistribution ? DISTRIBUTION_HEIGHT + PADDING / 2 : PADDING;
  const bar = { x: margin, y: barY, width: area.width - 2 * margin, height: BAR_HEIGHT };
  const top = (shape.hasBar ? bottomOf(bar) : 0) + PADDING;
  const isAbove = shape.hasClients && lanes.clientsLeft === null;
  const clientsRoom = isAbove ? CLIENTS_ABOVE.height + clamp(gap * 0.55, 0.5, 2.8) : 0;
  const contents = shape.bands.map((band) => place(band, gap));
  const below = (shape.reserved?.below ?? 0) + PADDING + (shape.load ? LEGEND_HEIGHT : 0);
  const needed = top + clientsRoom + placeBands(shape, lanes, contents, 0).bottom + below;
  const spare = Math.max(0, area.height - needed) / 2;
  const placed = placeBands(shape, lanes, contents, top + spare + clientsRoom);
  const height = Math.max(area.height, needed);
  const legend = { ...bar, y: height - LEGEND_HEIGHT - PADDING / 3, height: LEGEND_HEIGHT };
  return {
    ...area,
    height,
    ...(shape.load && { legend }),
    cards: placed.cards,
    bands: placed.bands,
    dividers: placed.dividers,
    bar: shape.hasBar ? bar : null,
    clients: shape.hasClients ? placeClients(area, lanes, top + spare, placed.cards[0]) : null,
    channel: { x: Math.min(lanes.margin * 0.7, gapX / 2), y: Math.min(0.7, gap / 2) },
  };
}

/** Returns the layout with the widest of the gaps at which the cards fit, or null. */
export function widestThatFits(
  shape: CardsShape,
  area: Area,
  arrangement: Arrangement,
  gaps: readonly number[],
): CardsLayout | null {
  for (const gap of gaps) {
    const layout = stackBands(shape, area, arrangement, gap);
    if (layout.height <= area.height) return layout;
  }
  return null;
}

export function hasBands({ bands }: CardsShape): boolean {
  return bands.length > 1;
}

interface PlacedBands extends Pick<CardsLayout, 'cards' | 'bands' | 'dividers'> {
  readonly bottom: number;
}

function placeBands(
  shape: CardsShape,
  lanes: Lanes,
  contents: readonly (readonly PlacedCard[])[],
  top: number,
): PlacedBands {
  const [cards, bands, dividers]: [PlacedCard[], PlacedBand[], Divider[]] = [[], [], []];
  const isBeside = lanes.headings > 0;
  const left = lanes.left - lanes.headings;
  const x = left - BAND_PADDING;
  const width = lanes.headings + lanes.width + 2 * BAND_PADDING;
  const [above, below] = isBeside
    ? [0.25, 0.25]
    : hasBands(shape)
      ? [HEADING_HEIGHT, 0.45]
      : [0, 0];
  let y = top;
  for (const [at, content] of contents.entries()) {
    const hasLabel = shape.dividerWidth > 0 && (at === 1 || !isBeside);
    const gap = at === 0 ? 0 : hasLabel ? DIVIDER_HEIGHT : BAND_GAP;
    if (at > 0 && shape.dividerWidth > 0) {
      const middle = { x: x + width / 2, y: y + gap / 2 };
      const label = hasLabel ? boxAround(middle, shape.dividerWidth, DIVIDER_HEIGHT - 0.2) : null;
      dividers.push({ x, y: middle.y, width, height: 0, label });
    }
    y += gap;
    const height = above + Math.max(0, ...content.map(bottomOf)) + below;
    const room = isBeside ? lanes.headings - HEADING_GAP : lanes.width;
    const heading = {
      x: left,
      y: y + (isBeside ? 0.55 : 0.15),
      width: Math.min(room, shape.bands[at]?.headingWidth ?? 0),
      height: HEADING_HEIGHT - 0.3,
    };
    if (hasBands(shape)) bands.push({ x, y, width, height, heading });
    for (const card of content) cards.push({ ...card, y: y + above + card.y });
    y += height;
  }
  return { cards, bands, dividers, bottom: y };
}

function placeClients(area: Area, lanes: Lanes, top: number, first: Box | undefined): Box {
  if (lanes.clientsLeft === null) {
    const width = Math.min(CLIENTS_ABOVE.width, area.width - 6);
    const middle = lanes.left + (lanes.width - lanes.headings) / 2;
    return { x: middle - width / 2, y: top, width, height: CLIENTS_ABOVE.height };
  }
  const middle = first === undefined ? top : first.y + first.height / 2;
  const y = Math.max(top, middle - CLIENTS_BESIDE.height / 2);
  return { x: lanes.clientsLeft, y, ...CLIENTS_BESIDE };
}
