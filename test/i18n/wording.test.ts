/** Conventions that hold for every string table, lesson, scenario and figure. */
import { expect, test } from 'vitest';
import { english, loadChinese } from '../../src/app/words.ts';
import { FIGURES } from '../../src/guide/chapters.ts';
import { addStrings, translate } from '../../src/i18n/translate.ts';
import { COURSES } from '../../src/lessons/courses.ts';
import { SCENARIO_GROUPS } from '../../src/scenarios/scenarioGroups.ts';
import { pairsIn } from '../support/sameMeaning.ts';

type Tables = Readonly<Record<string, Readonly<Record<string, string>>>>;

const PAIRS = pairsIn([COURSES, SCENARIO_GROUPS, FIGURES], '');

function listStrings(tables: Tables): readonly (readonly [key: string, text: string])[] {
  return Object.entries(tables).flatMap(([part, texts]) =>
    Object.entries(texts).map(([key, text]) => [`${part}.${key}`, text] as const),
  );
}

const CHINESE = [
  ...listStrings(await loadChinese()).map(([, text]) => text),
  ...PAIRS.map(({ zh }) => zh),
];

test('Chinese calls a Sentinel 哨兵, and gives the English name only to introduce the term', () => {
  expect(CHINESE.filter((text) => /(?<!哨兵（)\bSentinels?\b/.test(text))).toEqual([]);
});

test('no string says “all 2”', () => {
  addStrings('en', english);
  // A number of slots after "all" is that of the whole cluster.
  const counted = listStrings(english).filter(([, text]) =>
    /\ball (?:the |its )?\{\{\w+\}\}(?! slots)/i.test(text),
  );
  const twos = new Proxy({}, { get: () => 2 });

  const texts = counted.map(([key]) => translate('en', key.replace(/_other$/, ''), twos));

  expect(texts).toContain('Cut power to both nodes');
  expect(texts.filter((text) => !/\bboth\b/i.test(text ?? ''))).toEqual([]);
});
