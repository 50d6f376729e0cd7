/** Lays out the pictures of random runs on a laptop, a projector and a phone. */
import { beforeAll, expect, test } from 'vitest';
import { Router } from '../../../../../src/page/charts/cards/Router.ts';
import { arrangeAll, shapesOf } from '../../../../../src/page/views/picture/cards/arrangeCards.ts';
import type { CardsModel } from '../../../../../src/page/views/picture/cards/CardsModel.ts';
import { outletsOf } from '../../../../../src/page/views/picture/cards/clientSpans.ts';
import { fitCard } from '../../../../../src/page/views/picture/cards/fitCard.ts';
import { readCards } from '../../../../../src/page/views/picture/cards/readCards.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { randomScript } from '../../../../e2e/layout/randomScript.ts';
import { fitIn, momentOf, scriptedRun } from '../../../../support/cardsOf.ts';
import { listCrossings, listOverlaps } from '../../../../support/layoutFaults.ts';

beforeAll(startWords);

const ROOMS = [
  { widthPx: 1_366, heightPx: 372, basePx: 14, leastPx: 13 },
  { widthPx: 1_280, heightPx: 440, basePx: 18, leastPx: 18 },
  { widthPx: 390, heightPx: 480, basePx: 14, leastPx: 13 },
];
const RUNS = 50;
/** The states of each run, which are this far apart. They span a failover. */
const STATES = 6;
const STEP_MS = 1_300;

/** A node's position depends on the places, the clients' sides and each node's shard. */
function arrangementOf({ bands, places, instances, cards, load, bar }: CardsModel): string {
  const hasHoles = bar.kind === 'slots' && bar.segments.some(({ owner }) => owner < 0);
  return JSON.stringify([
    [...bands, ...places].map(({ nodes }) => nodes),
    instances.map(({ band }) => band),
    cards.map(({ shard }) => shard),
    [load === null, hasHoles],
  ]);
}

test.each(Array.from({ length: RUNS }, (_, at) => 4_000 + at))(
  'in run %i nothing overlaps, no line crosses a node, every role shows, and a failover moves no node',
  (seed) => {
    const { settings, faults } = randomScript(seed);
    const lastS = Math.max(...faults.map((line) => Number.parseFloat(line)));
    const run = scriptedRun(settings, faults, lastS + 0.2, seed);
    const fit = fitIn(seed % 2 === 0 ? 'en' : 'zh-CN');
    const room = ROOMS[seed % ROOMS.length]!;
    const places = new Map<string, Set<string>>();
    for (let state = 0; state < STATES; state++) {
      const model = readCards({
        ...momentOf(run.to(run.world.nowUs / 1_000 + STEP_MS)),
        canSend: true,
      });
      const { layout } = arrangeAll(shapesOf(model, fit, { canAdd: true }), room);
      const sources = model.links.flatMap(({ kind, from, to }) =>
        kind === 'replication' ? [[to, from] as const] : [],
      );
      const router = new Router(layout, {
        sources,
        outlets: outletsOf(model, layout),
        occupied: [],
      });
      // A thin card's crown or outline is its role, and a stopped node shows its state instead.
      const lacksRole = model.cards.filter((card) => {
        const place = layout.cards.find(({ node }) => node === card.node)!;
        const { role, status } = fitCard(
          card,
          place,
          { machine: null, isStaged: false, hasMeter: false },
          fit,
        );
        return card.look === 'replica' && place.lines > 0 && role + status === '';
      });
      const boxes = layout.cards
        .toSorted((a, b) => a.node - b.node)
        .map(({ x, y }) => [x * layout.fontPx, y * layout.fontPx]);
      const key = arrangementOf(model);
      places.set(key, (places.get(key) ?? new Set()).add(JSON.stringify(boxes)));

      expect(listOverlaps(layout)).toEqual([]);
      expect(
        listCrossings(
          layout,
          router,
          model.links.map(({ from, to }) => [from, to]),
        ),
      ).toEqual([]);
      expect(lacksRole).toEqual([]);
    }
    expect([...places.values()].filter(({ size }) => size > 1)).toEqual([]);
  },
);
