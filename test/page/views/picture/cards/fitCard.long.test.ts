import { beforeAll, expect, test } from 'vitest';
import { translatorFor } from '../../../../../src/text/i18n/translate.ts';
import { Rank } from '../../../../../src/page/views/picture/cards/CardsModel.ts';
import { fitCard } from '../../../../../src/page/views/picture/cards/fitCard.ts';
import { say, wordingsOf } from '../../../../../src/page/views/picture/cards/Phrase.ts';
import { cardNamed, fitIn, modelOf, scriptedRun } from '../../../../support/cardsOf.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';

beforeAll(startWords);

const KILL = ['2 delay replication by 500 ms', '4 kill A'];

const PLAIN = { machine: null, isStaged: false, hasMeter: false };

function placeOf(width: number, lines: number) {
  const tags = lines > 0 ? { x: 0, y: 0, width, height: 1.6 } : null;
  return { width, height: lines > 0 ? 5 : 1.5, lines, lane: 0, tags };
}

test('a card keeps its state and its loss as it shrinks, and drops the rest', () => {
  const run = scriptedRun('', KILL, 5);
  const shownAt = (width: number, count: number) => {
    const { status, role, badges, icon, lines } = fitCard(
      cardNamed(modelOf(run), 'A'),
      placeOf(width, count),
      PLAIN,
      fitIn(),
    );
    return [
      status,
      role,
      ...badges.map(({ text }) => text),
      ...lines.map(({ kind }) => kind),
      icon && `[${icon}]`,
    ].filter(Boolean);
  };
  const { lost } = run.summary.ledger;

  expect(shownAt(16, 1)).toEqual(['Killed', 'Master', `${lost} writes lost`, 'bars']);
  expect(shownAt(11, 0)).toEqual(['Killed', '[lost]']);
  expect(shownAt(6.4, 0)).toEqual(['[lost]']);
});

test('a key whose values leave no room for its name gets a second line, in place of a detail', () => {
  const card = cardNamed(modelOf(scriptedRun('', [], 3)), 'A');
  const keys = [{ key: 'name', value: 'Ada', lostValue: 'Grace' }];
  const row = { kind: 'keys', rank: Rank.fact, keys, phrase: say('cards.keys') } as const;
  const count = { kind: 'text', rank: Rank.detail, phrase: say('cards.keys') } as const;
  const linesAt = (width: number, lines: number) =>
    fitCard({ ...card, lines: [row, count] }, placeOf(width, lines), PLAIN, fitIn()).lines;

  expect(linesAt(8.3, 2)).toEqual([{ ...row, wrappedKeys: ['name'] }]);
  expect(linesAt(8.3, 1)).toEqual([row]);
  expect(linesAt(14, 2)).toEqual([row, count]);
});

test('a name that contains the separator of wordings stays whole', () => {
  const phrase = say('cards.role_replicaOf', 'plain', { name: 'a | b' });

  expect(wordingsOf(translatorFor('en'), phrase)).toEqual(['Replica of a | b', 'Replica']);
});
