/** Tests the regions of the sites: what their headings say, and where their cards are. */
import { beforeAll, expect, test } from 'vitest';
import { overlaps } from '../../../../../src/page/charts/cards/Box.ts';
import { arrangeAll, shapesOf } from '../../../../../src/page/views/picture/cards/arrangeCards.ts';
import type { CardsModel } from '../../../../../src/page/views/picture/cards/CardsModel.ts';
import { fitHeading } from '../../../../../src/page/views/picture/cards/fitHeading.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { fitIn, modelOf, scriptedRun, textOf } from '../../../../support/cardsOf.ts';

beforeAll(startWords);

const TWO_SITES = 'masters 5; sites 2';
const ROOMS = [
  { widthPx: 1366, heightPx: 378, basePx: 14, leastPx: 12 },
  { widthPx: 1280, heightPx: 500, basePx: 20, leastPx: 18 },
  { widthPx: 390, heightPx: 400, basePx: 14, leastPx: 12 },
];

function at(atS: number, faults: readonly string[], settings = 'sites 3'): CardsModel {
  return modelOf(scriptedRun(settings, faults, atS));
}

function headingsOf({ places }: CardsModel): readonly string[] {
  return places.map(({ heading }) => heading.map(textOf).join(', '));
}

test('each side of a partition names its site, and says whether it has a majority', () => {
  const isolated = (atS: number) => headingsOf(at(atS, ['4 isolate site 2'], TWO_SITES));

  expect(headingsOf(at(3.9, [], TWO_SITES))).toEqual([
    'Site 1, 3 of 5 masters',
    'Site 2, 2 of 5 masters',
  ]);
  expect(isolated(4.5)[1]).toBe('Site 2, Minority, 2 of 5 masters');
  expect(isolated(12)).toEqual([
    'Site 1, Majority, 5 of 5 masters',
    'Site 2, Minority, B, D have been replaced',
  ]);
});

test('a partition that follows the sites keeps their order, and its headings fit', () => {
  const whole = at(3.9, [], TWO_SITES);
  const divided = at(4.5, ['4 cut site 2 from all and clients'], TWO_SITES);
  for (const room of ROOMS) {
    const before = arrangeAll(shapesOf(whole, fitIn()), room).layout;
    const after = arrangeAll(shapesOf(divided, fitIn()), room).layout;
    const headings = after.bands.map((place, band) =>
      fitHeading(divided.places[band]?.heading ?? [], place, fitIn(), true)
        .flatMap(({ parts }) => parts.map(({ text }) => text))
        .join(', '),
    );

    expect([before.gaps.length, after.gaps.length]).toEqual([0, 1]);
    expect(headings[0]).toMatch(/^Site 1, Majority/);
    expect(headings[1]).toMatch(/^Site 2, Minority/);
  }
});

test('a partition within a site divides its region, and every part is a column', () => {
  const model = at(5, ['4 isolate A']);
  const { layout, hasPlaceBands } = arrangeAll(shapesOf(model, fitIn()), ROOMS[0]!);

  expect(model.places.map(({ side, site }) => `${side}:${site}`).join(' ')).toBe('0:1 0:2 0:3 1:1');
  expect(layout.gaps).toHaveLength(1);
  expect(hasPlaceBands).toBe(true);
});

test('the button Heal covers no card among three sites with 30 nodes', () => {
  const model = at(3.5, ['3 isolate site 1'], 'masters 10; replicas 2; sites 3');
  for (const room of ROOMS) {
    const { cards, gaps } = arrangeAll(shapesOf(model, fitIn()), room).layout;

    expect(cards.filter((card) => overlaps(card, gaps[0]!.button!))).toEqual([]);
  }
});

test('a slow link between two sites is one mark', () => {
  const model = at(5, ['3 slow site 1 to site 2 by 200 ms']);

  expect(headingsOf(model).filter((heading) => heading.includes('ms'))).toEqual([
    'Site 1, +200 ms to site 2, 1 of 3 masters',
  ]);
  expect(model.cards.flatMap(({ badges }) => badges.map(textOf))).toEqual([]);
  expect(model.links.filter(({ kind }) => kind === 'peer')).toEqual([]);
});
