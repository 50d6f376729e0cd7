/** Lays out random deployments in random rooms, and routes their links. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { rightOf, touches } from '../../../../src/page/charts/cards/Box.ts';
import type { CardsShape, ClientShape } from '../../../../src/page/charts/cards/CardsLayout.ts';
import { CONSOLE_END, instanceEnd } from '../../../../src/page/charts/cards/clientEnds.ts';
import { Router } from '../../../../src/page/charts/cards/Router.ts';
import { layoutLanes, type Room } from '../../../../src/page/charts/lanes/layoutLanes.ts';
import { CLIENT_END } from '../../../../src/model/protocol/Frame.ts';
import { listCrossings, listOverlaps } from '../../../support/layoutFaults.ts';

const PRESENTING: Room = { widthPx: 1_280, heightPx: 480, basePx: 18, leastPx: 18 };
const LAPTOP: Room = { widthPx: 1_366, heightPx: 370, basePx: 14, leastPx: 13 };
const PHONE: Room = { widthPx: 390, heightPx: 480, basePx: 14, leastPx: 13 };
const YOU: ClientShape = { end: CONSOLE_END, kind: 'you', side: -1, hasMap: false };
const CLIENTS: ClientShape = { end: CLIENT_END, kind: 'clients', side: -1, hasMap: true };
const UNWIRED = { sources: [], outlets: [], occupied: [] };

/**
 * @param sides for each shard, the side of its master and of each replica
 * @param sentinels the side of each Sentinel
 */
function shapeOf(
  sides: readonly (readonly number[])[],
  sentinels: readonly number[] = [],
): CardsShape {
  const size = Math.max(...sides.map(({ length }) => length));
  const nodes = [
    ...sides.flatMap((own, shard) => own.map((side, at) => ({ node: shard * size + at, side }))),
    ...sentinels.map((side, at) => ({ node: 100 + at, side })),
  ];
  const hasSlots = sentinels.length === 0;
  return {
    lanes: sides.map((own, shard) => ({
      shard,
      members: own.map((_, at) => ({ node: shard * size + at, depth: Math.min(1, at) })),
    })),
    bands: [...new Set(nodes.map(({ side }) => side))].map((one, side) => ({
      nodes: nodes.flatMap(({ node, side: own }) => (own === one ? node : [])),
      side,
    })),
    sentinels: sentinels.map((_, at) => 100 + at),
    clients: [YOU, { ...CLIENTS, hasMap: hasSlots }],
    lines: 1,
    nameWidth: 2.3,
    sentinelNameWidth: 1.7,
    enlarged: -1,
    isStaged: false,
    isWide: false,
    hasSlots,
    bar: hasSlots ? 'slotsIfNoMap' : null,
    hasPiles: true,
    hasMeters: true,
    hasSlotNote: false,
    hasLoadLegend: false,
    canAdd: true,
  };
}

function evenShape(shards: number, size: number): CardsShape {
  return shapeOf(Array.from({ length: shards }, () => Array.from({ length: size }, () => 0)));
}

function sidesOf(shards: number, size: number, bands: number) {
  const members = fc.array(fc.nat(bands - 1), { minLength: size, maxLength: size });
  return fc.array(members, { minLength: shards, maxLength: shards });
}

const upTo = (max: number) => fc.integer({ min: 1, max });
const DEPLOYMENTS = fc
  .tuple(fc.oneof(upTo(3), upTo(30)), upTo(6), fc.oneof(fc.constant(1), upTo(5)))
  .filter(([shards, size]) => shards * size <= 60)
  .chain(([shards, size, bands]) =>
    fc.tuple(
      sidesOf(shards, size, bands),
      fc.array(fc.nat(bands - 1), { maxLength: shards < 3 ? 7 : 0 }),
    ),
  )
  .map(([sides, sentinels]) => shapeOf(sides, sentinels));
const OPTIONS = fc.record({
  lines: upTo(2),
  enlarged: fc.integer({ min: -1, max: 1 }),
  hasSlotNote: fc.boolean(),
  hasLoadLegend: fc.boolean(),
  canAdd: fc.boolean(),
});
const SHAPES = fc
  .tuple(DEPLOYMENTS, OPTIONS, fc.array(fc.nat(5), { minLength: 1, maxLength: 3 }), fc.boolean())
  .map(([shape, options, places, hasApplication]): CardsShape => {
    const { length } = shape.bands;
    const sides = places.map((side) => (length > 1 && side < length ? side : -1));
    const hasMap = shape.hasSlots;
    const clients: ClientShape[] = [
      { ...YOU, side: sides[0] ?? -1 },
      ...(hasApplication ? [{ ...CLIENTS, kind: 'application', hasMap: false } as const] : []),
      ...sides.map(
        (side, at) => ({ end: instanceEnd(at), kind: 'instance', side, hasMap }) as const,
      ),
    ];
    return { ...shape, ...options, clients };
  });
const ROOMS = fc.oneof(
  fc.constantFrom(PRESENTING, LAPTOP, PHONE),
  fc.record({
    widthPx: fc.integer({ min: 320, max: 2_400 }),
    heightPx: fc.integer({ min: 260, max: 900 }),
    basePx: fc.constant(14),
    leastPx: fc.constant(13),
  }),
);

function fits(shape: CardsShape, room: Room): boolean {
  const { width, height, fontPx } = layoutLanes(shape, room);
  return height * fontPx <= room.heightPx + 1e-6 && width * fontPx <= room.widthPx + 1e-6;
}

test('up to 60 nodes, no parts overlap, all are inside, and no line crosses a part @costly', async () => {
  await fc.assert(
    fc.property(SHAPES, ROOMS, (shape, room) => {
      const layout = layoutLanes(shape, room);
      const { cards, fontPx } = layout;
      const sources = shape.lanes.flatMap(({ members: [first, ...others] }) =>
        others.map(({ node }) => [node, first!.node] as const),
      );
      const router = new Router(layout, { ...UNWIRED, sources });
      const ends = shape.clients.flatMap(({ end, kind }) => (kind === 'application' ? [] : end));
      const starts = [...ends, 0, cards.at(-1)?.node ?? 0];
      const pairs = starts.flatMap((from) => cards.map(({ node }) => [from, node] as const));

      expect(cards).toHaveLength(shape.bands.flatMap(({ nodes }) => nodes).length);
      expect(layout.clients).toHaveLength(shape.clients.length);
      expect(fontPx).toBeGreaterThanOrEqual(room.leastPx);
      expect(listOverlaps(layout)).toEqual([]);
      expect(listCrossings(layout, router, [...sources, ...pairs])).toEqual([]);
    }),
    { numRuns: 150, seed: 65, endOnFailure: true },
  );
});

test('nine nodes on up to three sides need no scrolling on a projector or a laptop', async () => {
  await fc.assert(
    fc.property(sidesOf(3, 3, 3), fc.constantFrom(PRESENTING, LAPTOP), (sides, room) => {
      expect(fits(shapeOf(sides), room)).toBe(true);
    }),
  );
});

test.each([
  [30, 2, LAPTOP],
  [20, 3, LAPTOP],
  [10, 6, LAPTOP],
  [3, 2, PHONE],
  [10, 3, PHONE],
])('%i shards of %i nodes need no scrolling in %o', (shards, size, room) => {
  expect(fits(evenShape(shards, size), room)).toBe(true);
});

test('replicas are stacked if their lane is high enough, and otherwise side by side', () => {
  const columnsOf = (shards: number) =>
    new Set(layoutLanes(evenShape(shards, 3), LAPTOP).cards.map(({ x }) => x)).size;

  expect([columnsOf(1), columnsOf(3)]).toEqual([2, 3]);
});

test('selecting a node enlarges only its thin lane', () => {
  const { cards } = layoutLanes({ ...evenShape(12, 2), enlarged: 4 }, LAPTOP);

  expect(cards.filter(({ lines }) => lines > 0).map(({ node }) => node)).toEqual([8, 9]);
});

test('a client stands at the outer edge of its side, or above a middle side', () => {
  const clients = [0, 1, 2].map(
    (side) => ({ ...CLIENTS, kind: 'instance', end: instanceEnd(side), side }) as const,
  );
  const layout = layoutLanes({ ...shapeOf([[0, 1, 2]]), clients }, LAPTOP);
  const [left, middle, right] = clients.map(({ end }) =>
    layout.clients.find((one) => one.end === end)!,
  );
  const [lane] = layout.lanes;

  expect(rightOf(left!)).toBeLessThan(lane!.x);
  expect(right!.x).toBeGreaterThan(rightOf(lane!));
  expect(middle!.y).toBeLessThan(lane!.y);
  expect(layout.gaps.map(({ x }) => x < middle!.x)).toEqual([true, false]);
});

test.each([LAPTOP, PHONE])(
  'the lines of a client that reaches both sides pass around the gap in %o',
  (room) => {
    const layout = layoutLanes(
      shapeOf([
        [0, 1],
        [1, 1],
        [1, 0],
      ]),
      room,
    );
    const router = new Router(layout, UNWIRED);
    const crossing = layout.cards.filter(({ node }) =>
      router
        .route(CLIENT_END, node)!
        .some((point, at, all) => touches(all[at - 1] ?? point, point, layout.gaps[0]!)),
    );

    expect(crossing).toEqual([]);
  },
);
