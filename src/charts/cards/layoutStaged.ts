/** Lays out the few parts of a lesson step, at the largest font size at which all of them fit. */
import { bottomOf, type Box } from './Box.ts';
import type { Area, CardsLayout, CardsShape, Staging } from './CardsLayout.ts';
import { isPhoneRoom, layoutCards, type Room } from './layoutCards.ts';
import { layoutCloseUp } from './layoutCloseUp.ts';
import { layoutColumns } from './layoutColumns.ts';
import { layoutPhone } from './layoutRows.ts';

/** The least width of the picture in em, which limits the font size. */
const WIDTH_MIN = { desktop: 54, phone: 24 };
/** A narrower card cannot show a key with its value, or a role with a badge. */
const CARD_WIDTH_MIN = { desktop: 13, phone: 11 };
const MARGIN = 1;
/** The room that the learner's client takes beside the cards or, on a phone, above them. */
const CONSOLE = { width: 17, height: 9.5 };

/** Returns null if the cards do not fit. */
export function layoutStaged(shape: CardsShape, staging: Staging, room: Room): CardsLayout | null {
  const isPhone = isPhoneRoom(room);
  const screen = isPhone ? 'phone' : 'desktop';
  const mostPx = Math.floor(room.widthPx / WIDTH_MIN[screen]);
  const areas = Array.from({ length: Math.max(0, mostPx - room.leastPx) + 1 }, (_, less): Area => {
    const fontPx = Math.max(room.leastPx, mostPx - less);
    return { width: room.widthPx / fontPx, height: room.heightPx / fontPx, fontPx };
  });
  for (const area of staging.isCloseUp ? areas : []) {
    const layout = layoutCloseUp(shape, staging, area, isPhone);
    if (layout !== null) return layout;
  }
  const layouts = areas.flatMap((area) => layoutAll(shape, staging, area, isPhone) ?? []);
  const fits = ({ height, fontPx }: CardsLayout): boolean => height * fontPx <= room.heightPx + 0.5;
  const fitting = layouts.filter(fits);
  const complete = fitting.filter((layout) => hasAllLines(shape, layout));
  const roomy = complete.find(({ cards }) =>
    cards.every(({ width }) => width >= CARD_WIDTH_MIN[screen]),
  );
  if (roomy !== undefined) return roomy;
  // Under Sentinel, a narrow card needs two lines for a replica's priority and offset.
  const taller = isPhone && shape.hasSentinels ? withTwoLines(shape) : null;
  const wrapped = taller && layoutAll(taller, staging, areas.at(-1) as Area, isPhone);
  if (wrapped && fits(wrapped) && hasAllLines(taller, wrapped)) return wrapped;
  return complete.at(-1) ?? fitting.at(-1) ?? layouts.at(-1) ?? layoutCards(shape, room);
}

function withTwoLines(shape: CardsShape): CardsShape {
  const bands = shape.bands.map((band) => ({
    ...band,
    stacks: band.stacks.map((stack) =>
      stack.map((card) => ({ ...card, lines: Math.max(2, card.lines) })),
    ),
  }));
  return { ...shape, bands };
}

export function hasAllLines({ bands }: CardsShape, { cards }: CardsLayout): boolean {
  const wanted = bands.flatMap(({ stacks }) => stacks.flat());
  return cards.every(({ node, lines }) =>
    wanted.some((one) => one.node === node && lines >= one.lines),
  );
}

function layoutAll(
  shape: CardsShape,
  { hasConsole }: Staging,
  area: Area,
  isPhone: boolean,
): CardsLayout | null {
  const layoutOf = isPhone ? layoutPhone : layoutColumns;
  if (!hasConsole) return layoutOf(shape, area);
  const [dx, dy] = isPhone ? [0, CONSOLE.height] : [CONSOLE.width + MARGIN, 0];
  const rest = { ...area, width: area.width - dx, height: area.height - dy };
  const layout = layoutOf({ ...shape, hasClients: false }, rest);
  if (layout === null) return null;
  const moved = <Part extends Box>(box: Part): Part => ({ ...box, x: box.x + dx, y: box.y + dy });
  const cards = layout.cards.map(moved);
  return {
    ...layout,
    width: area.width,
    height: layout.height + dy,
    cards,
    bands: layout.bands.map((band) => ({ ...moved(band), heading: moved(band.heading) })),
    dividers: layout.dividers.map((one) => ({
      ...moved(one),
      label: one.label && moved(one.label),
    })),
    ...(layout.legend && { legend: moved(layout.legend) }),
    instances: layout.instances?.map(moved) ?? [],
    bar: layout.bar && moved(layout.bar),
    clients: isPhone
      ? { x: MARGIN, y: MARGIN / 2, width: area.width - 2 * MARGIN, height: dy - MARGIN }
      : consoleBeside(cards, area),
  };
}

/** The client is as high as the cards, and higher if they leave too little room for its lines. */
function consoleBeside(cards: readonly Box[], area: Area): Box {
  const top = Math.min(...cards.map(({ y }) => y));
  const bottom = Math.max(...cards.map(bottomOf));
  const height = Math.min(area.height - MARGIN, Math.max(bottom - top, CONSOLE.height + 4));
  const y = Math.max(
    MARGIN / 2,
    Math.min((top + bottom - height) / 2, area.height - height - MARGIN / 2),
  );
  return { x: MARGIN, y, width: CONSOLE.width - MARGIN, height };
}
