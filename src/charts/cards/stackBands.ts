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
import {
  CLIENTS_ABOVE,
  CLIENTS_BESIDE,
  CONSOLE,
  consoleLane,
  heightBeside,
  instancesIn,
  placeInColumn,
  placeInRow,
  type PlacedInstance,
} from './placeClients.ts';

const PADDING = 0.55;
const BAR_HEIGHT = 2.1;
const LEGEND_HEIGHT = 1.3;
const HEADING_HEIGHT = 1.75;
const HEADING_GAP = 1;
const BAND_PADDING = 0.7;
const DIVIDER_HEIGHT = 1.8;
const BAND_GAP = 0.5;
/** The cards keep this width before the clients may stand between them and the console. */
const BESIDE_CONSOLE_WIDTH_MIN = 56;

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
  const before = consoleLane(shape, area);
  const hasRoom = isBeside && (before === 0 || area.width - before >= BESIDE_CONSOLE_WIDTH_MIN);
  const hasLane = hasRoom && (shape.hasClients || shape.instances !== undefined);
  const side = hasLane ? CLIENTS_BESIDE.width + CLIENTS_BESIDE.gap : 0;
  const available = area.width - before - (shape.reserved?.right ?? 0);
  const width = Math.min(widthMax, available - 2 * (margin + inset) - side);
  const left = before + (available - width + side) / 2;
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
  const contents = shape.bands.map((band) => place(band, gap));
  const below = (shape.reserved?.below ?? 0) + PADDING + (shape.load ? LEGEND_HEIGHT : 0);
  // An instance between two others can leave only downwards, so a link must fit below the row.
  const arrowRoom = clamp(gap * 0.55, shape.instances ? clamp(gap, 0.8, 1.5) : 0.5, 2.8);
  const stack = { shape, area, lanes, contents, arrowRoom };
  const needed = placeAll(stack, top).bottom + below;
  const { bottom, ...placed } = placeAll(stack, top + Math.max(0, area.height - needed) / 2);
  const height = Math.max(area.height, needed);
  const legend = { ...bar, y: height - LEGEND_HEIGHT - PADDING / 3, height: LEGEND_HEIGHT };
  return {
    ...area,
    height,
    ...(shape.load && { legend }),
    ...placed,
    ...(consoleLane(shape, area) > 0 && { console: placeConsole(lanes, top, bottom, height) }),
    bar: shape.hasBar ? bar : null,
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

interface Stack {
  readonly shape: CardsShape;
  readonly area: Area;
  readonly lanes: Lanes;
  /** The cards of each band, with the first at y = 0. */
  readonly contents: readonly (readonly PlacedCard[])[];
  /** The distance between a row of clients and the cards below it. */
  readonly arrowRoom: number;
}

interface PlacedBands extends Pick<CardsLayout, 'cards' | 'bands' | 'dividers'> {
  readonly instances: readonly PlacedInstance[];
  readonly bottom: number;
}

function placeAll(
  stack: Stack,
  top: number,
): PlacedBands & Pick<CardsLayout, 'clients' | 'console'> {
  const { shape, area, lanes, arrowRoom } = stack;
  const { clientsLeft, margin } = lanes;
  const free = instancesIn(shape, -1);
  const hasConsoleRow = shape.hasConsole === true && consoleLane(shape, area) === 0;
  const console = {
    x: margin,
    y: top,
    width: area.width - 2 * margin,
    height: CONSOLE.heightAbove,
  };
  let y = hasConsoleRow ? bottomOf(console) + BAND_GAP : top;
  // Several instances have the arrows, so their common card needs no room for any.
  const isAbove = shape.hasClients && (clientsLeft === null || shape.instances !== undefined);
  const above = isAbove ? placeClientsAbove(stack, y) : null;
  if (above !== null) y = bottomOf(above) + (shape.instances ? BAND_GAP : arrowRoom);
  const isColumn = clientsLeft !== null && free.length === shape.instances?.length;
  const outside = isColumn
    ? placeInColumn(free, clientsLeft, y)
    : placeInRow(free, { x: lanes.left, y, width: lanes.width });
  if (!isColumn && free.length > 0) y += CLIENTS_ABOVE.height + arrowRoom;
  const placed = placeBands(stack, y);
  const clients =
    above ??
    (shape.hasClients ? placeClientsBeside(shape, clientsLeft ?? 0, y, placed.cards[0]) : null);
  const tall = shape.hasApplication && clients !== null ? [clients] : [];
  return {
    ...placed,
    clients,
    instances: [...outside, ...placed.instances].toSorted((a, b) => a.instance - b.instance),
    ...(hasConsoleRow && { console }),
    bottom: Math.max(placed.bottom, ...[...outside, ...tall].map(bottomOf)),
  };
}

function placeBands(stack: Stack, top: number): PlacedBands {
  const { shape, lanes, contents } = stack;
  const instances: PlacedInstance[] = [];
  const [cards, bands, dividers]: [PlacedCard[], PlacedBand[], Divider[]] = [[], [], []];
  const isBeside = lanes.headings > 0;
  const hasInstances = shape.instances?.some((band) => band >= 0) === true;
  const left = (hasInstances ? lanes.clientsLeft : null) ?? lanes.left - lanes.headings;
  const x = left - BAND_PADDING;
  const width = lanes.left - left + lanes.width + 2 * BAND_PADDING;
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
    const { own, cardsTop } = placeOwnInstances(stack, at, y + above);
    const placed = content.map((card) => ({ ...card, y: cardsTop + card.y }));
    const height = Math.max(cardsTop, ...[...own, ...placed].map(bottomOf)) - y + below;
    const room = isBeside ? lanes.headings - HEADING_GAP : lanes.width;
    const heading = {
      x: left,
      y: y + (isBeside ? 0.55 : 0.15),
      width: Math.min(room, shape.bands[at]?.headingWidth ?? 0),
      height: HEADING_HEIGHT - 0.3,
    };
    if (hasBands(shape)) bands.push({ x, y, width, height, heading });
    cards.push(...placed);
    instances.push(...own);
    y += height;
  }
  return { cards, bands, dividers, instances, bottom: y };
}

/** Places a band's own instances. They stand beside its cards, or in a row that moves the cards down. */
function placeOwnInstances(
  { shape, lanes, arrowRoom }: Stack,
  band: number,
  y: number,
): { readonly own: readonly PlacedInstance[]; readonly cardsTop: number } {
  const members = instancesIn(shape, band);
  if (lanes.clientsLeft !== null)
    return { own: placeInColumn(members, lanes.clientsLeft, y), cardsTop: y };
  const own = placeInRow(members, { x: lanes.left, y, width: lanes.width });
  return { own, cardsTop: own.length === 0 ? y : y + CLIENTS_ABOVE.height + arrowRoom };
}

function placeClientsAbove({ shape, area, lanes }: Stack, y: number): Box {
  const width = shape.hasApplication
    ? Math.min(CLIENTS_ABOVE.applicationWidth, lanes.width)
    : Math.min(CLIENTS_ABOVE.width, area.width - 6);
  const middle = lanes.left + (lanes.width - lanes.headings) / 2;
  return { x: middle - width / 2, y, width, height: CLIENTS_ABOVE.height };
}

function placeClientsBeside(
  shape: CardsShape,
  x: number,
  top: number,
  first: Box | undefined,
): Box {
  const height = heightBeside(shape);
  const middle = first === undefined ? top : first.y + first.height / 2;
  return { x, y: Math.max(top, middle - height / 2), width: CLIENTS_BESIDE.width, height };
}

/** The console stands beside the middle of the cards. */
function placeConsole(lanes: Lanes, top: number, bottom: number, pictureHeight: number): Box {
  const height = Math.min(CONSOLE.height, pictureHeight - PADDING - top);
  const y = Math.max(top, (top + bottom - height) / 2);
  return { x: lanes.margin, y, width: CONSOLE.width, height };
}
