/** Lays out each shard as a column, which it keeps in every band. */
import { clamp } from './Box.ts';
import {
  CARD_WIDTH_MIN,
  cardHeight,
  type Area,
  type CardsLayout,
  type CardsShape,
  type PlacedCard,
  type StackedCard,
} from './CardsLayout.ts';
import { lanesOf, widestThatFits, type Arrangement, type Lanes } from './stackBands.ts';

/** The gaps between two cards of a column, widest first. */
const GAPS = [5.5, 4.5, 3.6, 2.8, 2.2, 1.7, 1.2, 0.8, 0.45];
/** A smaller gap has no room for an arrow, so a replica is indented and reached from the side. */
const STRAIGHT_GAP_MIN = 1.2;
const COLUMN_WIDTH_MAX = 42;
const SENTINELS_WIDTH = 19;
/** The width at which a card shows its last writes well. */
const FOCUS_WIDTH = 21;
/** The other columns keep this width before the troubled shard gets more. */
const OTHERS_WIDTH = 11;
const BESIDE_WIDTH_MIN = 56;
const LINES_MAX = 6;
/** The lines that the troubled shard gets before any other shard gets one. */
const FOCUS_LINES = 2;

interface Column {
  readonly x: number;
  readonly width: number;
}

/** The number of lines that each node's card gets. */
type Lines = ReadonlyMap<number, number>;

/** Returns null if the columns do not fit, even with one line for each card. */
export function layoutColumns(shape: CardsShape, area: Area): CardsLayout | null {
  const count = shape.bands[0]?.stacks.length ?? 0;
  const shards = count - Number(shape.hasSentinels);
  const gapX = clamp((area.width / count) * 0.08, 0.8, 2.6);
  const widthMax =
    shards * (COLUMN_WIDTH_MAX + gapX) + Number(shape.hasSentinels) * SENTINELS_WIDTH;
  const lanes = lanesOf(shape, area, shards === 1 && area.width >= BESIDE_WIDTH_MIN, widthMax);
  const columns = columnsOf(shape, lanes, gapX);
  if (columns.some(({ width }) => width < CARD_WIDTH_MIN + 0.9)) return null;
  const arrange = (lines: Lines): Arrangement => ({
    lanes,
    gapX,
    place: ({ stacks }, gap) =>
      stacks.flatMap((stack, at) => {
        const isSentinels = shape.hasSentinels && at === count - 1;
        const ownGap = isSentinels ? Math.min(gap, 1.2) : gap;
        return placeStack(stack, columns[at] as Column, lines, ownGap);
      }),
  });
  const lines = chooseLines(
    shape,
    (tried) => widestThatFits(shape, area, arrange(tried), [0.8]) !== null,
  );
  return widestThatFits(shape, area, arrange(lines), GAPS);
}

function columnsOf(shape: CardsShape, lanes: Lanes, gapX: number): readonly Column[] {
  const count = shape.bands[0]?.stacks.length ?? 0;
  const shards = count - Number(shape.hasSentinels);
  const all = lanes.width - (count - 1) * gapX;
  const sentinels = shape.hasSentinels ? Math.min(SENTINELS_WIDTH, all / count, all * 0.36) : 0;
  const room = all - sentinels;
  // Gauges can be compared only if they are equally long.
  const wanted = shape.load ? 0 : FOCUS_WIDTH;
  const focus = Math.max(room / shards, Math.min(wanted, room - (shards - 1) * OTHERS_WIDTH));
  const columns: Column[] = [];
  for (let at = 0, x = lanes.left; at < count; at++) {
    const others = (room - focus) / Math.max(1, shards - 1);
    const width = at >= shards ? sentinels : at === shape.focus ? focus : others;
    columns.push({ x, width });
    x += width + gapX;
  }
  return columns;
}

/** Gives the cards one line after another while they fit: the troubled shard and masters first. */
function chooseLines({ bands, focus }: CardsShape, fits: (lines: Lines) => boolean): Lines {
  const columns = (bands[0]?.stacks ?? []).map((_, at) =>
    bands.flatMap(({ stacks }) => stacks[at] ?? []),
  );
  const [first = [], others] = [columns[focus], columns.filter((_, at) => at !== focus)];
  let lines: Lines = new Map();
  const grow = (cards: readonly StackedCard[], count: number): void => {
    const more = cards.filter((card) => count <= card.lines && (lines.get(card.node) ?? 0) < count);
    const tried = new Map([...lines, ...more.map(({ node }) => [node, count] as const)]);
    if (more.length > 0 && fits(tried)) lines = tried;
  };
  const growColumn = (cards: readonly StackedCard[], count: number): void => {
    if (count <= FOCUS_LINES + 1) grow(cards.filter(isTopOfTree(cards)), count);
    grow(cards, count);
  };
  for (let count = 1; count <= FOCUS_LINES; count++) growColumn(first, count);
  for (let count = 1; count <= LINES_MAX; count++)
    for (const cards of [first, ...others]) growColumn(cards, count);
  return lines;
}

/** A column without replicas, such as that of the Sentinels, has no card that comes first. */
function isTopOfTree(cards: readonly StackedCard[]): (card: StackedCard) => boolean {
  const hasReplicas = cards.some(({ depth }) => depth > 0);
  return ({ depth }) => hasReplicas && depth === 0;
}

function placeStack(
  stack: readonly StackedCard[],
  { x, width }: Column,
  lines: Lines,
  gap: number,
): readonly PlacedCard[] {
  const indents = new Map<number, number>();
  const indentMax = Math.min(width / 4, width - CARD_WIDTH_MIN);
  let y = 0;
  return stack.map(({ node, parent }) => {
    const siblings = stack.filter((other) => other.parent === parent).length;
    const isStraight = siblings === 1 && gap >= STRAIGHT_GAP_MIN && !indentsChain(stack, parent);
    const step = parent < 0 || isStraight ? 0 : 1.1 + 0.45 * siblings;
    const indent = Math.min(indentMax, (indents.get(parent) ?? 0) + step);
    indents.set(node, indent);
    const own = lines.get(node) ?? 0;
    const card = { node, lines: own, x: x + indent, y, width: width - indent };
    y += cardHeight(own) + gap;
    return { ...card, height: cardHeight(own) };
  });
}

/** A replica of a replica is always indented under its source. */
function indentsChain(stack: readonly StackedCard[], parent: number): boolean {
  return stack.some(({ node, depth }) => node === parent && depth > 0);
}
