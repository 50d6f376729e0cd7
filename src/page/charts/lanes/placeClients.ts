/** Places the parts around the lanes: the bar, the clients, the note and the Add menu. */
import { sum } from 'd3-array';
import { bottomOf, clamp, rightOf, type Box } from '../cards/Box.ts';
import {
  BAR_HEIGHTS,
  type CardsLayout,
  type ClientShape,
  type PlacedClient,
} from '../cards/CardsLayout.ts';
import { drawsMap, edgeOf } from './clientEdges.ts';
import { lengthAt, shareWithin, type LayoutPlan, type Stretch } from './LayoutPlan.ts';
import { STEM_WIDTH, type HorizontalExtent, type Widths } from './planWidths.ts';

export const ADD_MENU_WIDTH = 4.4;
export const PADDING = 0.55;
const GAP = 0.6;
const ROW_HEIGHT = 2.3;
const NOTE_HEIGHT = { beside: 2.6, above: 1.7 };
const CONSOLE_HEIGHT_ABOVE = 7.6;
const MAP = { widthMax: 2.2, inset: 0.7 };
/** A narrower gap between two cards has no room for a meter. */
export const METER_SPACE_MIN = 18;
const HEIGHTS: Readonly<Record<ClientShape['kind'] | 'map', Stretch>> = {
  you: [ROW_HEIGHT, 2.85],
  clients: [ROW_HEIGHT, 6.3],
  instance: [ROW_HEIGHT, 6.3],
  application: [4, 10.4],
  console: [7.6, 14],
  map: [4, 18.3],
};

export type Around = Pick<CardsLayout, 'clients' | 'bar' | 'note' | 'addMenu'>;

/** The parts above the lanes, and the height at which the lanes may begin. */
export function placeAbove(plan: LayoutPlan, widths: Widths): Around & { readonly bottom: number } {
  const { shape, area, isNarrow } = plan;
  const whole = { x: widths.margin, width: area.width - 2 * widths.margin };
  let y = PADDING;
  const nextRow = (height: number): Box => ({
    ...whole,
    y: (y += height + GAP) - height - GAP,
    height,
  });
  const hasColumn = !isNarrow && widths.left + widths.right > 0;
  const kind = barOf(plan);
  const addsInRow = shape.canAdd && !hasColumn;
  const addsBesideBar = addsInRow && (kind !== null || shape.clients.length === 0);
  const barRow = kind || addsBesideBar ? nextRow(kind ? BAR_HEIGHTS[kind] : ROW_HEIGHT) : null;
  const note = needsNote(plan, widths) && !hasColumn ? nextRow(NOTE_HEIGHT.above) : null;
  const rows = isNarrow ? rowsOf(shape.clients) : [];
  const boxes = rows.map((row) => nextRow(rowHeightOf(row, plan)));
  const addRow = addsBesideBar ? barRow : addsInRow ? boxes[0] : null;
  const addsBelowYou =
    !addsBesideBar && addRow?.height === 2 * ROW_HEIGHT && rows[0]?.at(-1)?.kind === 'you';
  const shortened = (row: Box): Box =>
    row === addRow && !addsBelowYou ? { ...row, width: row.width - ADD_MENU_WIDTH - GAP } : row;
  const middle = isNarrow ? [] : shape.clients.filter((one) => edgeOf(plan, one) === 'top');
  const middleRow = middle.length > 0 ? nextRow(ROW_HEIGHT) : null;
  return {
    clients: [
      ...rows.flatMap((row, at) => placeRow(plan, row, shortened(boxes[at] as Box))),
      ...(middleRow ? placeOverSides(plan, middle, middleRow, widths) : []),
    ],
    ...(kind && barRow && { bar: shortened(barRow) }),
    ...(note && { note }),
    ...(addRow && {
      addMenu: addMenuIn(addsBelowYou ? { ...addRow, y: addRow.y + ROW_HEIGHT + 0.2 } : addRow),
    }),
    bottom: y + (isNarrow || middleRow ? 0.3 : 0),
  };
}

function barOf(plan: LayoutPlan): keyof typeof BAR_HEIGHTS | null {
  const { bar, clients } = plan.shape;
  if (bar !== 'slotsIfNoMap') return bar;
  return clients.some((client) => drawsMap(plan, client)) ? null : 'slots';
}

function needsNote({ shape, lines }: LayoutPlan, { blocks: [block] }: Widths): boolean {
  const hasSpace = (block?.after[0]?.width ?? 0) >= METER_SPACE_MIN;
  return shape.hasSlotNote || (shape.hasMeters && lines === 0 && !hasSpace);
}

function addMenuIn(row: Box): Box {
  return { x: rightOf(row) - ADD_MENU_WIDTH, y: row.y, width: ADD_MENU_WIDTH, height: ROW_HEIGHT };
}

/** The cards with lines are in the last row, in the order of their sides. */
function rowsOf(clients: readonly ClientShape[]): readonly (readonly ClientShape[])[] {
  const bySide = clients.toSorted((a, b) => a.side - b.side);
  const instances = bySide.filter(({ kind }) => kind === 'instance');
  const others = bySide
    .filter(({ kind }) => kind !== 'instance')
    .toSorted((a, b) => youLast(a) - youLast(b));
  return [others, instances].filter(({ length }) => length > 0);
}

/** The command box gives the outer end of its row to the card that has a map. */
function youLast({ kind, side }: ClientShape): number {
  return kind === 'you' ? 0 : side > 0 ? 1 : -1;
}

function rowHeightOf(row: readonly ClientShape[], { area, lines }: LayoutPlan): number {
  if (row.some(({ kind }) => kind === 'console')) return CONSOLE_HEIGHT_ABOVE;
  const isHigh = area.height > area.width && lines > 0;
  return isHigh && row.some(({ kind }) => kind !== 'you') ? 2 * ROW_HEIGHT : ROW_HEIGHT;
}

function placeRow(plan: LayoutPlan, clients: readonly ClientShape[], row: Box): PlacedClient[] {
  const step = (row.width + GAP) / clients.length;
  return clients.map((client, at) => {
    const box = { ...row, x: row.x + at * step, width: step - GAP };
    const height = client.kind === 'you' ? ROW_HEIGHT : row.height;
    const edge = drawsMap(plan, client) ? edgeOf(plan, client) : 'top';
    return { ...client, ...box, height, edge, map: null, stem: null };
  });
}

function placeOverSides(
  plan: LayoutPlan,
  clients: readonly ClientShape[],
  row: Box,
  { blocks: [block] }: Widths,
): PlacedClient[] {
  return [...new Set(clients.map(({ side }) => side))].flatMap((side) => {
    const own = block?.bands.filter((_, at) => plan.shape.bands[at]?.side === side) ?? [];
    const extent = {
      x: (own[0]?.x ?? 0) + GAP,
      width: sum(own.map((one) => one.width)) - 2 * GAP,
    };
    const members = clients.filter((client) => client.side === side);
    return placeRow(plan, members, { ...row, ...extent });
  });
}

/** Extends the cards of a narrow picture down the lanes' edges. */
export function withStems(
  clients: readonly PlacedClient[],
  lanes: Box,
  { width }: LayoutPlan['area'],
  { margin }: Widths,
): readonly PlacedClient[] {
  return clients.map((client) => {
    if (client.edge === 'top') return client;
    const x = client.edge === 'left' ? margin : width - margin - STEM_WIDTH;
    const y = bottomOf(client);
    const stem = { x, y, width: STEM_WIDTH, height: bottomOf(lanes) + 0.15 - y };
    const map = { x: x + 0.45, y: lanes.y, width: STEM_WIDTH - 0.9, height: lanes.height - 0.35 };
    const card =
      client.edge === 'left'
        ? { x, width: rightOf(client) - x }
        : { width: rightOf(stem) - client.x };
    return { ...client, ...card, stem, map };
  });
}

/**
 * The columns of clients beside the lanes, or null if they are too high.
 *
 * @param room the height that the columns may take
 * @param middle the height at which they are centred
 */
export function placeBeside(
  plan: LayoutPlan,
  widths: Widths,
  room: Pick<Box, 'y' | 'height'>,
  middle: number,
): Around | null {
  const { margin, left, right } = widths;
  const extents = {
    left: { x: margin, width: left },
    right: { x: plan.area.width - margin - right, width: right },
  };
  const first = left > 0 ? 'left' : 'right';
  const tops = [
    ...(plan.shape.canAdd ? [['addMenu', ROW_HEIGHT] as const] : []),
    ...(needsNote(plan, widths) ? [['note', NOTE_HEIGHT.beside] as const] : []),
  ];
  let y = room.y;
  const parts = tops.map(([name, height]) => [
    name,
    { ...extents[first], y: (y += height) - height, height },
  ]);
  const columns = (['left', 'right'] as const).map((edge) => {
    const top = edge === first && tops.length > 0 ? y + GAP : room.y;
    const own = plan.shape.clients.filter((client) => edgeOf(plan, client) === edge);
    return placeColumn(
      own,
      edge,
      { ...extents[edge], y: top, height: room.y + room.height - top },
      middle,
    );
  });
  if (columns.includes(null)) return null;
  const clients = columns.flatMap((column) => column ?? []);
  return clients.length === 0 ? { clients } : { ...Object.fromEntries(parts), clients };
}

function placeColumn(
  unordered: readonly ClientShape[],
  edge: 'left' | 'right',
  room: HorizontalExtent & Box,
  middle: number,
): PlacedClient[] | null {
  const clients = unordered.toSorted((a, b) => Number(a.kind === 'you') - Number(b.kind === 'you'));
  const heightsAt = (share: number): number[] =>
    clients.map(({ kind, hasMap }) => lengthAt(HEIGHTS[hasMap ? 'map' : kind], share));
  const totalAt = (share: number): number => sum(heightsAt(share)) + (clients.length - 1) * GAP;
  const share = shareWithin(room.height, totalAt);
  if (share === null) return null;
  const heights = heightsAt(share);
  const cardsHeight =
    totalAt(share) -
    (clients.at(-1)?.kind === 'you' && clients.length > 1 ? (heights.at(-1) ?? 0) + GAP : 0);
  let y = clamp(middle - cardsHeight / 2, room.y, bottomOf(room) - totalAt(share));
  return clients.map((client, at) => {
    const box = { ...room, y, height: heights[at] ?? 0 };
    y += box.height + GAP;
    return { ...client, ...box, edge, map: client.hasMap ? mapIn(box, edge) : null, stem: null };
  });
}

function mapIn(card: Box, edge: 'left' | 'right'): Box {
  const inset = Math.min(MAP.inset, card.height / 12);
  const x = edge === 'left' ? rightOf(card) - MAP.inset - MAP.widthMax : card.x + MAP.inset;
  return { x, y: card.y + 1.3 * inset, width: MAP.widthMax, height: card.height - 2.6 * inset };
}
