/** Gives each pile its part of the room beside its node, and finds the scale of its squares. */
import { bottomOf, centreOf, type Box } from '../../../../charts/cards/Box.ts';
import type { CardsLayout, PileArea } from '../../../../charts/cards/CardsLayout.ts';
import { pileExtent, pileScaleFor, type PileScale } from '../../../../charts/cards/pileGeometry.ts';
import type { PileModel } from './MarkModels.ts';

const GAP = 0.5;
/** In a narrower area, a square would be a speck. */
const AREA_WIDTH_MIN = 2.5;
/** The width that the largest pile leaves for the label of the followed write. */
const LABEL_ROOM = 6.5;
/** A wider caption would have room for a whole sentence, which the headline already has. */
const CAPTION = { height: 1.4, widthMin: 4.6, widthMax: 16.5 };
/** The squares and the caption keep this distance from their link. */
const LINK_CLEARANCE = 0.3;
/** The least height at which a link has squares above it and a caption below. */
const ON_LINK_HEIGHT_MIN = 4.9;
/** The least width at which a caption stands beside the squares. */
const BESIDE_WIDTH_MIN = 12;

export interface PlacedPile {
  readonly pile: PileModel;
  readonly scale: PileScale;
  readonly squares: Box | null;
  /** Without a caption, the node's card has the pile's text. */
  readonly caption: Box | null;
}

/**
 * @param isStaged whether a lesson step names the piles, so that even an empty one has a caption
 * @param taken a meter, which takes its area from the piles
 */
export function placePiles(
  models: readonly PileModel[],
  layout: CardsLayout,
  isStaged: boolean,
  taken?: Box,
): readonly PlacedPile[] {
  const areas = new Map(models.map((pile) => [pile, areaOf(pile, layout, taken)]));
  const drawn = models.filter(({ contents }) => contents.count > 0 || contents.bufferShare > 0);
  const piles = models.map((pile): Omit<PlacedPile, 'scale'> => {
    const area = areas.get(pile);
    const shares = (other: PileModel): boolean => isSameArea(areas.get(other), area);
    const sharing = drawn.filter(shares);
    if (!area || area.width < AREA_WIDTH_MIN) return { pile, squares: null, caption: null };
    if (!sharing.includes(pile)) {
      const isLone = sharing.length === 0 && models.filter(shares).length === 1;
      const isRoutine = ['cards.inSync', 'cards.link_down'].includes(pile.caption[0]?.key ?? '');
      const caption = isLone && (isStaged || !isRoutine) ? divide(area).caption : null;
      return { pile, squares: null, caption };
    }
    const step = (area.width + GAP) / sharing.length;
    return {
      pile,
      ...divide({ ...area, x: area.x + sharing.indexOf(pile) * step, width: step - GAP }),
    };
  });
  // The safe writes of a new master must not shrink the writes that are in danger.
  const scaleOf = (isSafe: boolean): PileScale =>
    scaleFor(
      piles.filter(({ pile }) => (pile.kind === 'only') === isSafe),
      layout,
    );
  const safe = scaleOf(true);
  const shared = scaleOf(false);
  return piles.map((one) => ({ ...one, scale: one.pile.kind === 'only' ? safe : shared }));
}

function scaleFor(piles: readonly Omit<PlacedPile, 'scale'>[], layout: CardsLayout): PileScale {
  const least = (side: 'width' | 'height'): number =>
    Math.min(layout[side], ...piles.flatMap(({ squares }) => squares?.[side] ?? []));
  const hasLabel =
    piles.some(({ pile }) => pile.followed !== null) && least('width') >= 2 * LABEL_ROOM;
  const room = { width: least('width') - (hasLabel ? LABEL_ROOM : 0), height: least('height') };
  return pileScaleFor(room, Math.max(0, ...piles.map(({ pile }) => pile.contents.count)));
}

/** A pile stands on its link or, if it has none, on the side of the other nodes of its shard. */
function areaOf(
  { beside, towards }: PileModel,
  { cards }: CardsLayout,
  taken?: Box,
): PileArea | null {
  const card = cards.find(({ node }) => node === beside);
  if (card === undefined) return null;
  const other = cards.find(({ node, x }) => node === towards && x !== card.x);
  const isRight = other
    ? other.x > card.x
    : cards.some(({ lane, x }) => lane === card.lane && x > card.x);
  const { left, right } = card.piles;
  const area = isRight ? (right ?? left) : (left ?? right);
  const isTaken =
    area &&
    taken &&
    taken.x > area.x &&
    taken.x < area.x + area.width &&
    Math.abs(centreOf(taken).y - centreOf(area).y) < 0.1;
  return isTaken ? { ...area, width: taken.x - GAP - area.x } : area;
}

/** Two cards compute the area between them separately, so its edges may differ by a rounding error. */
function isSameArea(one: Box | null | undefined, other: Box | null | undefined): boolean {
  if (!one || !other) return false;
  const overlap = (start: 'x' | 'y', size: 'width' | 'height'): number =>
    Math.min(one[start] + one[size], other[start] + other[size]) -
    Math.max(one[start], other[start]);
  return overlap('x', 'width') > 0.1 && overlap('y', 'height') > 0.1;
}

function divide({ isAbove, ...box }: PileArea): Pick<PlacedPile, 'squares' | 'caption'> {
  const { x, width, height } = box;
  const line = { x, width: Math.min(width, CAPTION.widthMax), height: CAPTION.height };
  if (!isAbove) {
    const isHigh = height >= ON_LINK_HEIGHT_MIN;
    const caption = { ...line, y: centreOf(box).y + 2 * LINK_CLEARANCE };
    const squares = { ...box, height: height / 2 - (isHigh ? LINK_CLEARANCE : 0.1) };
    return { squares, caption: isHigh && width >= CAPTION.widthMin ? caption : null };
  }
  if (width < BESIDE_WIDTH_MIN) return { squares: box, caption: null };
  const half = width / 2;
  const caption = { ...line, x: x + half, y: bottomOf(box) - CAPTION.height, width: half };
  return { squares: { ...box, width: half - GAP }, caption };
}

/** The room that other links and labels should leave free. It grows in steps, so that a new figure rarely changes a route. */
export function boxesOfPiles(piles: readonly PlacedPile[]): readonly Box[] {
  return piles.flatMap(({ pile: { contents, followed }, scale, squares, caption }) => {
    const used = 4 * Math.ceil(pileExtent(contents.count, scale).width / 4);
    const isWhole = followed !== null || contents.bufferShare > 0;
    return [
      ...(squares
        ? [isWhole ? squares : { ...squares, width: Math.min(used, squares.width) }]
        : []),
      ...(caption ? [caption] : []),
    ];
  });
}
