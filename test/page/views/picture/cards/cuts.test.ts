import { beforeAll, expect, test } from 'vitest';
import type { CardsModel } from '../../../../../src/page/views/picture/cards/CardsModel.ts';
import { chooseLinks } from '../../../../../src/page/views/picture/cards/chooseLinks.ts';
import { fitCard } from '../../../../../src/page/views/picture/cards/fitCard.ts';
import { readCards } from '../../../../../src/page/views/picture/cards/readCards.ts';
import { judgeCuts } from '../../../../../tools/screen/cards/judgeCuts.ts';
import { RecordedRun } from '../../../../../tools/screen/evidence/RecordedRun.ts';
import { openPage } from '../../../../../tools/screen/openPage.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { cardNamed, fitIn, textOf } from '../../../../support/cardsOf.ts';
import { runOf } from '../../../../support/pairs/pairBench.ts';
import { workspace } from '../../../../support/workspace.ts';

beforeAll(startWords);

function cutRun(faults: readonly string[], settings = '', plane?: 'bus' | 'data') {
  const { setup, inputs } = runOf(
    faults.map((fault) => `1 ${fault}`),
    settings,
  );
  const run = new RecordedRun(setup);
  for (const { atUs, input } of inputs)
    run.runTo(atUs).give(input.type === 'link.cut' && plane ? { ...input, plane } : input);
  const model = readCards(openPage(workspace.session, run.runTo(1_100_000)));
  const reasonsAgainst = (shown: CardsModel): readonly string[] =>
    judgeCuts(shown, run.now).flatMap(({ why }) => why ?? []);
  return { model, reasonsAgainst };
}

function marksOf({ cards }: CardsModel): readonly string[] {
  return cards.flatMap(({ name, cuts }) => cuts.map(({ says }) => `${name}: ${textOf(says)}`));
}

test.each([
  [['cut A from B one way'], '', ['A: cannot send to B', 'B: cannot receive from A']],
  [['cut A from B'], '', ['A: no link to B', 'B: no link to A']],
  [['cut A from B one way', 'cut B from A one way'], '', ['A: no link to B', 'B: no link to A']],
  [
    ['cut A from B one way', 'cut C from A one way'],
    '',
    [
      'A: cannot send to B',
      'A: cannot receive from C',
      'B: cannot receive from A',
      'C: cannot send to A',
    ],
  ],
  [['isolate A'], '', []],
  [['isolate A', 'cut B from C'], '', ['B: no link to C', 'C: no link to B']],
  [
    ['cut S1 from S3 one way'],
    'mode sentinel',
    ['S1: cannot send to S3', 'S3: cannot receive from S1'],
  ],
  [
    ['cut A/1 from A one way'],
    'mode replication',
    ['A: cannot receive from A/1', 'A/1: cannot send to A'],
  ],
])('%j is marked on the cards, and on the links between voters', (faults, settings, marks) => {
  const { model, reasonsAgainst } = cutRun(faults, settings);

  expect(marksOf(model)).toEqual(marks);
  const crossed = model.links.filter(({ kind, isCut }) => kind === 'peer' && isCut);
  const sending = marks.filter((mark) => !mark.includes('receive') && !mark.includes('/'));
  expect(crossed.map(({ from, to }) => `${model.names[from]}${model.names[to]}`)).toEqual(
    sending.map((mark) => mark.replace(/:.* /, '')),
  );
  expect(reasonsAgainst(model)).toEqual([]);
});

test.each([
  ['bus', 'A: cannot send to B on the cluster bus'],
  ['data', 'A: cannot send to B, except on the cluster bus'],
] as const)('a cut of only the %s traffic says so', (plane, mark) => {
  const { model, reasonsAgainst } = cutRun(['cut A from B one way'], '', plane);

  expect(marksOf(model)[0]).toBe(mark);
  expect(reasonsAgainst(model)).toEqual([]);
});

test('the checker rejects a missing mark, and a mark with the wrong direction', () => {
  const { model, reasonsAgainst } = cutRun(['cut A from B one way']);
  const opposite = cutRun(['cut B from A one way']).model;
  const cards = model.cards.map((card) => (card.name === 'B' ? { ...card, cuts: [] } : card));

  expect(reasonsAgainst({ ...model, cards })).toEqual(['its cut with A has no mark']);
  expect(reasonsAgainst(opposite)).toContain('the dropped traffic from B to A is none');
});

test('a cut link is never drawn as a working one', () => {
  const { model } = cutRun(['cut A from B one way']);
  const statesTo = (node: number, chosen: readonly [number, number] | null) =>
    chooseLinks(model, false, node, chosen).flatMap(({ kind, to, state }) =>
      kind === 'peer' && to === 1 ? state : [],
    );

  expect([statesTo(2, null), statesTo(0, null), statesTo(-1, [0, 1])]).toEqual([
    ['up', 'broken'],
    ['broken'],
    ['broken'],
  ]);
});

test('a mark keeps its direction as its card shrinks, and never shortens the name', () => {
  const card = cardNamed(cutRun(['cut A from all one way']).model, 'B/1');
  const context = { machine: null, isStaged: false, hasMeter: false };
  const fitted = [30, 16, 8.6, 5.6].map((width) =>
    fitCard(card, { width, height: 2, lines: 0, lane: 0, tags: null }, context, fitIn()),
  );

  expect(fitted.map(({ cuts }) => cuts[0]?.text)).toEqual([
    'cannot receive from A',
    'from A',
    '←A',
    '',
  ]);
  expect(fitted.map(({ name }) => name)).toEqual(['B/1', 'B/1', 'B/1', 'B/1']);
});
