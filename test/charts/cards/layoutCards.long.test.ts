/** Lays out random deployments in random rooms, and routes every pair of nodes. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { bottomOf, overlaps, rightOf, touches } from '../../../src/charts/cards/Box.ts';
import {
  CARD_WIDTH_MIN,
  obstaclesOf,
  type CardsShape,
  type StackedCard,
} from '../../../src/charts/cards/CardsLayout.ts';
import { layoutCards, type Room } from '../../../src/charts/cards/layoutCards.ts';
import { Router } from '../../../src/charts/cards/Router.ts';
import { CLIENT_END } from '../../../src/protocol/Frame.ts';
import { arrangeWithPlaceholders } from '../../../src/views/picture/cards/arrangeCards.ts';
import { CONSOLE_END, instanceEnd } from '../../../src/charts/cards/clientEnds.ts';

const PRESENTING: Room = { widthPx: 1_280, heightPx: 480, basePx: 18, leastPx: 18 };
const DESKTOP: Room = { widthPx: 1_440, heightPx: 525, basePx: 14, leastPx: 12 };

/** @param sides for each shard, the band of its master and of each replica */
function shapeOf(sides: readonly (readonly number[])[], focus = 0): CardsShape {
  const size = Math.max(...sides.map(({ length }) => length));
  const stackOf = (members: readonly number[], shard: number, band: number): StackedCard[] =>
    members.flatMap((side, at) => {
      const isUnder = at > 0 && members[0] === band;
      const [node, parent] = [shard * size + at, isUnder ? shard * size : -1];
      return side === band ? { node, parent, depth: Number(isUnder), lines: 3 } : [];
    });
  return {
    bands: [...new Set(sides.flat())].map((band) => ({
      stacks: sides.map((members, shard) => stackOf(members, shard, band)),
      headingWidth: 16,
    })),
    dividerWidth: 12,
    hasSentinels: false,
    focus,
    hasBar: true,
    hasClients: true,
    expanded: null,
  };
}

function sidesOf(shards: number, size: number, bands: number) {
  const members = fc.array(fc.nat(bands - 1), { minLength: size, maxLength: size });
  return fc.array(members, { minLength: shards, maxLength: shards });
}

const SHAPES = fc
  .tuple(
    fc.integer({ min: 1, max: 9 }),
    fc.integer({ min: 1, max: 6 }),
    fc.integer({ min: 1, max: 5 }),
  )
  .filter(([shards, size]) => shards * size <= 18)
  .chain((counts) => sidesOf(...counts))
  .map((sides) => shapeOf(sides));
const SHAPES_WITH_CLIENTS = fc
  .tuple(SHAPES, fc.array(fc.nat(5), { maxLength: 3 }), fc.boolean(), fc.boolean())
  .map(([shape, places, hasApplication, hasConsole]): CardsShape => {
    const { length } = shape.bands;
    const instances = places.map((band) => (length > 1 && band < length ? band : -1));
    const several = instances.length > 1 && { instances, hasClients: hasApplication };
    return { ...shape, hasApplication, hasConsole, ...several };
  });
const ROOMS = fc.oneof(
  fc.constant(PRESENTING),
  fc.record({
    widthPx: fc.integer({ min: 320, max: 2_400 }),
    heightPx: fc.integer({ min: 260, max: 900 }),
    basePx: fc.constant(14),
    leastPx: fc.constant(12),
  }),
);

function layoutWithPlaceholders(plain: CardsShape, room: Room) {
  return arrangeWithPlaceholders({ plain, places: null, staging: null }, room)?.layout ?? null;
}

test('the placeholders are always there, and cost no card a line or its font size', () => {
  fc.assert(
    fc.property(SHAPES, ROOMS, (shape, room) => {
      const bare = layoutCards(shape, room);
      fc.pre(bare !== null);
      const { cards = [], placeholders = [], fontPx } = layoutWithPlaceholders(shape, room) ?? {};

      expect(placeholders).not.toEqual([]);
      expect(fontPx).toBe(bare?.fontPx);
      expect(bare?.cards.filter(({ lines }, at) => lines > (cards[at]?.lines ?? -1))).toEqual([]);
    }),
    { numRuns: 50, seed: 81 },
  );
});

test('as the room shrinks, the placeholders move to the side, and then into a menu', () => {
  const shape = shapeOf(Array.from({ length: 3 }, () => [0, 0]));
  const kindsIn = (widthPx: number, heightPx: number) =>
    layoutWithPlaceholders(shape, { ...DESKTOP, widthPx, heightPx })?.placeholders?.map(
      ({ kind }) => kind,
    );

  expect(kindsIn(1_366, 440)).toEqual(['replica', 'replica', 'replica', 'side']);
  expect(kindsIn(1_366, 360)).toEqual(['side']);
  expect(kindsIn(800, 360)).toEqual(['menu']);
});

test.each([
  ['one card of clients', SHAPES],
  ['instances, an application or the console', SHAPES_WITH_CLIENTS],
])('with %s, no parts overlap, all are inside, and no route crosses one', (_name, shapes) => {
  fc.assert(
    fc.property(shapes, ROOMS, fc.boolean(), (shape, room, canAdd) => {
      const layout = (canAdd ? layoutWithPlaceholders : layoutCards)(shape, room);
      fc.pre(layout !== null);
      if (layout === null) return;
      const stacked = shape.bands.flatMap(({ stacks }) => stacks.flat());
      const boxes = obstaclesOf(layout);
      const router = new Router(layout, new Map(stacked.map(({ node, parent }) => [node, parent])));
      const clients = shape.instances?.map((_, at) => instanceEnd(at)) ?? [CLIENT_END];
      const ends = [
        ...clients,
        ...(shape.hasConsole ? [CONSOLE_END] : []),
        ...stacked.map(({ node }) => node),
      ];
      const crosses = (from: number, to: number): boolean =>
        router
          .route(from, to)
          ?.some((point, at, all) =>
            boxes.some((box) => touches(all[at - 1] ?? point, point, box, -0.06)),
          ) ?? true;

      expect(layout.cards).toHaveLength(stacked.length);
      expect(layout.fontPx).toBeGreaterThanOrEqual(room.leastPx);
      expect(layout.cards.filter(({ width }) => width < CARD_WIDTH_MIN - 1e-9)).toEqual([]);
      expect(
        boxes.filter((box, at) => boxes.slice(at + 1).some((one) => overlaps(box, one))),
      ).toEqual([]);
      expect(
        boxes.filter(
          (box) => box.x < 0 || rightOf(box) > layout.width || bottomOf(box) > layout.height,
        ),
      ).toEqual([]);
      expect(
        ends.flatMap((from) => ends.filter((to) => from < to && to >= 0 && crosses(from, to))),
      ).toEqual([]);
    }),
    { numRuns: 120, seed: 65 },
  );
});

test('nine nodes on two sides keep their columns on a projector, however they are divided', () => {
  fc.assert(
    fc.property(sidesOf(3, 3, 2), (sides) => {
      const cards = layoutCards(shapeOf(sides), PRESENTING)?.cards ?? [];
      const columns = cards.map(
        (card) => Math.floor(card.node / 3) - Math.floor((card.x * 18 * 3) / 1_280 + 0.1),
      );

      expect(columns).toEqual(Array.from({ length: 9 }, () => 0));
    }),
  );
});

test('six nodes are cards on a projector also on five sides', () => {
  const sides = [
    [0, 1],
    [2, 3],
    [4, 4],
  ];

  expect(layoutCards(shapeOf(sides), PRESENTING)?.bands).toHaveLength(5);
});

test('the troubled shard is the widest and shrinks last', () => {
  const sides = Array.from({ length: 6 }, (_, shard) => (shard % 2 === 0 ? [0, 0, 1] : [0, 1, 1]));
  const cards = layoutCards(shapeOf(sides, 2), DESKTOP)?.cards ?? [];
  const sum = (shard: number, field: 'lines' | 'width'): number =>
    cards.reduce((all, card) => all + (Math.floor(card.node / 3) === shard ? card[field] : 0), 0);

  expect(sum(2, 'width')).toBeGreaterThan(1.3 * sum(0, 'width'));
  expect(sum(2, 'lines')).toBeGreaterThan(sum(1, 'lines'));
});

test('a phone has a row for each shard, and gives the selected card the whole width', () => {
  const phone = { widthPx: 390, heightPx: 380, basePx: 14, leastPx: 12 };
  const shape = shapeOf([
    [0, 0],
    [0, 0],
    [0, 0],
  ]);
  const { cards = [] } = layoutCards(shape, phone) ?? {};
  const expanded = layoutCards({ ...shape, expanded: { node: 2, lines: 4 } }, phone)?.cards.find(
    ({ node }) => node === 2,
  );

  expect(new Set(cards.map(({ y }) => y)).size).toBe(3);
  expect(expanded?.width).toBeGreaterThan(2 * (cards[2]?.width ?? 0));
  expect(expanded?.lines).toBeGreaterThan(cards[2]?.lines ?? 0);
});

test('on a phone, selecting a card pushes no other card out of view', () => {
  const shape = shapeOf([
    [0, 0],
    [0, 0],
    [0, 0],
  ]);
  for (let heightPx = 240; heightPx < 420; heightPx += 20) {
    const room = { widthPx: 390, heightPx, basePx: 14, leastPx: 12 };
    const layout = layoutCards({ ...shape, expanded: { node: 2, lines: 4 } }, room);

    expect(layout && layout.height * layout.fontPx).toBeCloseTo(heightPx);
  }
});
