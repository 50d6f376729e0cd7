import { expect, test } from 'vitest';
import { addWords, translate } from '../../src/i18n/translate.ts';

// These tests use languages that no other test uses, because the string tables are global.
addWords('en', { test: { only: 'only {{here}}' } });
addWords('fr', {
  test: {
    named: '{{node}} suit {{master}}, et {{node}} le sait',
    nodes_one: '{{count}} nœud',
    nodes_other: '{{count}} nœuds',
    votes_zero: 'aucun',
    votes_other: '{{count}} voix',
  },
});
const say = (key: string, params = {}): string | null => translate('fr', `test.${key}`, params);

test('names are filled in as they are, and what is not known leaves no trace', () => {
  expect(say('named', { node: '$&', master: '{{node}}' })).toBe('$& suit {{node}}, et $& le sait');
  expect(say('named', { node: 'A/1', master: null })).toBe('A/1 suit , et A/1 le sait');
});

test('what is filled in cannot turn the sentence round', () => {
  expect(say('named', { node: 'A\u202e', master: 'שלום' })).toBe(
    'A\\u202e suit \u2068שלום\u2069, et A\\u202e le sait',
  );
});

test('a count asks for the form of its language', () => {
  // In French, zero takes the singular.
  expect([0, 1, 2].map((count) => say('nodes', { count }))).toEqual([
    '0 nœud',
    '1 nœud',
    '2 nœuds',
  ]);
  expect([0, 2].map((count) => say('votes', { count }))).toEqual(['aucun', '2 voix']);
});

test('English speaks for what a language lacks, and nobody for the rest', () => {
  expect(say('only', { here: 1 })).toBe('only 1');
  expect(say('nothing')).toBeNull();
});

test('parts that come later leave the others', () => {
  addWords('fr', { later: { word: 'mot' } });
  expect(translate('fr', 'later.word', {})).toBe('mot');
  expect(say('nodes', { count: 2 })).toBe('2 nœuds');
});
