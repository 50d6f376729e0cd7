/** Finds room for the buttons that add nodes. They give way before any card loses a line. */
import { bottomOf, overlaps, rightOf } from './Box.ts';
import { obstaclesOf, type CardsLayout, type CardsShape, type Placeholder } from './CardsLayout.ts';

export const ADD_MENU_WIDTH = 5.6;
const SIDE_WIDTH = 6.4;
const SIDE_GAP = 1.6;
const HEIGHT = 2;
const GAP = 0.5;
/** Cards are not narrowed below this width, at which a role and a badge still fit in a header. */
const CARD_WIDTH_MIN = 17;

/**
 * Returns the first of these layouts that keeps the cards as legible as in `bare`: a placeholder
 * below each shard and one beside the cards, all placeholders beside the cards, or a menu in the bar.
 *
 * @param layoutOf the function that made `bare` from `shape`
 */
export function addPlaceholders(
  shape: CardsShape,
  bare: CardsLayout,
  layoutOf: (shape: CardsShape) => CardsLayout | null,
): CardsLayout {
  const { bar } = bare;
  if (bar === null) return bare;
  const reserving = (below: number): CardsLayout | null => {
    const layout = layoutOf({ ...shape, reserved: { right: SIDE_WIDTH + SIDE_GAP, below } });
    return layout !== null && isAsLegible(layout, bare) ? layout : null;
  };
  const narrowed = reserving(0);
  if (narrowed === null) {
    const width = ADD_MENU_WIDTH - GAP;
    const menu = { ...bar, kind: 'menu', x: rightOf(bar) - width, width } as const;
    return { ...bare, bar: { ...bar, width: bar.width - ADD_MENU_WIDTH }, placeholders: [menu] };
  }
  const roomy = reserving(HEIGHT + GAP) ?? narrowed;
  const below = placeBelowShards(shape, roomy);
  const layout = below.length > 0 ? roomy : narrowed;
  return { ...layout, placeholders: [...below, placeBeside(layout, rightOf(bar))] };
}

function isAsLegible(layout: CardsLayout, bare: CardsLayout): boolean {
  const keepsCards = bare.cards.every((before) => {
    const { lines = -1, width = 0 } = layout.cards.find(({ node }) => node === before.node) ?? {};
    return lines >= before.lines && width >= Math.min(before.width, CARD_WIDTH_MIN);
  });
  const keepsArrows = layout.channel.y >= bare.channel.y;
  return keepsCards && keepsArrows && layout.fontPx === bare.fontPx && layout.height <= bare.height;
}

function placeBeside({ cards, bands, height }: CardsLayout, right: number): Placeholder {
  const boxes = [...cards, ...bands];
  const y = Math.min(...boxes.map((box) => box.y));
  const bottom = Math.min(height, Math.max(y + 2 * HEIGHT + GAP, ...boxes.map(bottomOf)));
  return { kind: 'side', x: right - SIDE_WIDTH, y, width: SIDE_WIDTH, height: bottom - y };
}

/** Returns no placeholders unless every shard has room for one. */
function placeBelowShards(shape: CardsShape, layout: CardsLayout): readonly Placeholder[] {
  const [band, ...others] = shape.bands;
  if (band === undefined || others.length > 0) return [];
  const stacks = shape.hasSentinels ? band.stacks.slice(0, -1) : band.stacks;
  const placeholders = stacks.flatMap((stack): readonly Placeholder[] => {
    const last = layout.cards.find(({ node }) => node === stack.at(-1)?.node);
    const master = stack[0]?.node;
    if (last === undefined || master === undefined) return [];
    const y = bottomOf(last) + GAP;
    return [{ kind: 'replica', master, x: last.x, y, width: last.width, height: HEIGHT }];
  });
  const obstacles = obstaclesOf(layout);
  const fits = (box: Placeholder): boolean =>
    bottomOf(box) + GAP <= layout.height && !obstacles.some((one) => overlaps(box, one, GAP / 2));
  return placeholders.every(fits) ? placeholders : [];
}
