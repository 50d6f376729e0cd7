import { beforeAll, expect, test } from 'vitest';
import { widthOfCells } from '../../../../src/charts/cards/chooseCells.ts';
import { translatorFor } from '../../../../src/i18n/translate.ts';
import type { Card } from '../../../../src/views/picture/cards/CardsModel.ts';
import { chooseButtons, fitCard } from '../../../../src/views/picture/cards/fitCard.ts';
import { cellLabel, fitWrites } from '../../../../src/views/picture/cards/fitWrites.ts';
import { say, wordingsOf } from '../../../../src/views/picture/cards/Phrase.ts';
import { cardNamed, fitIn, modelOf, scriptedRun } from '../../../support/cardsOf.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';

beforeAll(startWords);

const KILL = ['2 delay replication by 500 ms', '4 kill A'];

function writesOf(card: Card, width: number) {
  const line = card.lines.find((one) => one.kind === 'writes');
  if (line === undefined) throw new Error(`${card.name} shows no writes`);
  return fitWrites(line.row, line.alike, width, fitIn());
}

test('a card keeps its state and its loss as it shrinks, and drops the rest', () => {
  const run = scriptedRun('', KILL, 5);
  const shownAt = (width: number, lines: number) => {
    const {
      role,
      badges,
      lines: body,
    } = fitCard(cardNamed(modelOf(run), 'A'), { width, lines }, null, fitIn());
    return [role, ...badges.map(({ text }) => text), ...body.map(({ kind }) => kind)];
  };
  const lost = `${run.summary.ledger.lost} lost`;

  expect(shownAt(34, 3)).toEqual([
    'Master, still counts as 1 of 3',
    '× killed',
    'writes',
    'text',
    'text',
  ]);
  expect(shownAt(20, 1)).toEqual(['Master', lost, '× killed', 'writes']);
  expect(shownAt(15, 0)).toEqual(['', lost, '× killed']);
  expect(shownAt(6.4, 0)).toEqual(['', '×']);
});

test.each([8, 11, 14, 20, 28, 40])(
  'at %i em, master and replica show the same first lost write',
  (width) => {
    const model = modelOf(scriptedRun('', KILL, 5));
    const [master, replica] = ['A', 'A/1'].map((name) => writesOf(cardNamed(model, name), width));
    const all = writesOf(cardNamed(model, 'A'), 100).cells;

    expect(widthOfCells(master?.cells ?? [], master?.cellWidth ?? 0)).toBeLessThanOrEqual(width);
    expect(master?.cells.map(({ serial }) => serial)).toEqual(
      replica?.cells.map(({ serial }) => serial),
    );
    expect(master?.cells.map(({ serial }) => serial)).toContain(
      all.find(({ status }) => status === 'lost')?.serial,
    );
    for (const [at, { number, followsGap }] of master?.cells.entries() ?? [])
      expect(followsGap).toBe(at > 0 && number !== (master?.cells[at - 1]?.number ?? 0) + 1);
  },
);

test('the many writes after a fork are one block, which gives no second count of the loss', () => {
  const run = scriptedRun('', KILL, 14);
  const [old, promoted] = ['A', 'A/1'].map((name) => writesOf(cardNamed(modelOf(run), name), 28));

  expect(old?.block?.text).toBe('lost writes');
  expect(promoted?.block?.text).toMatch(/^\d+ new writes$/);
  expect(old?.shared).toEqual(promoted?.shared);
});

test('a name that contains the separator of wordings stays whole', () => {
  const phrase = say('cards.role_replicaOf', 'plain', { name: 'a | b' });

  expect(wordingsOf(translatorFor('en'), phrase)).toEqual(['Replica of a | b', 'Replica']);
});

test('buttons take a free or a routine line, and never hide a loss', () => {
  const healthy = cardNamed(modelOf(scriptedRun('', [], 3)), 'A');
  const killed = cardNamed(modelOf(scriptedRun('', KILL, 5)), 'A');

  expect(chooseButtons(healthy, { width: 25, lines: 4 })).toBe('row');
  expect(chooseButtons(healthy, { width: 25, lines: 1 })).toBe('menu');
  expect(chooseButtons(healthy, { width: 25, lines: 2 })).toBe('row');
  expect(chooseButtons(healthy, { width: 9, lines: 4 })).toBe('menu');
  expect(chooseButtons(killed, { width: 25, lines: 3 })).toBe('menu');
});

test('a large write number is written in full', () => {
  expect(cellLabel(12_410)).toBe('#12410');
});
