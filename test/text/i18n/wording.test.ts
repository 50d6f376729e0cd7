/** Conventions that hold for every string table, lesson, scenario and figure. */
import { expect, test } from 'vitest';
import { loadChinese } from '../../../src/page/app/strings/words.ts';
import { english } from '../../support/allEnglish.ts';
import { ANSWER_FIGURES } from '../../../src/content/guide/answers/answerFigures.ts';
import { FIGURES } from '../../../src/content/guide/chapters.ts';
import { addStrings, translate } from '../../../src/text/i18n/translate.ts';
import { COURSES } from '../../../src/content/lessons/courses.ts';
import { BUILT_IN_SCENARIOS } from '../../../src/content/scenarios/builtInScenarios.ts';
import { pairsIn } from '../../support/sameMeaning.ts';

type Tables = Readonly<Record<string, Readonly<Record<string, string>>>>;

const PAIRS = pairsIn([COURSES, BUILT_IN_SCENARIOS, FIGURES, ANSWER_FIGURES], '');

function listStrings(tables: Tables): readonly (readonly [key: string, text: string])[] {
  return Object.entries(tables).flatMap(([part, texts]) =>
    Object.entries(texts).map(([key, text]) => [`${part}.${key}`, text] as const),
  );
}

const STRINGS = listStrings(await loadChinese());
const CHINESE = [...STRINGS.map(([, text]) => text), ...PAIRS.map(({ zh }) => zh)];

test('Chinese calls a Sentinel 哨兵, and gives the English name only to introduce the term', () => {
  expect(CHINESE.filter((text) => /(?<!哨兵（)\bSentinels?\b/.test(text))).toEqual([]);
});

test('Chinese calls a replica 从节点, and uses 副本 only for a copy of data or of a variable', () => {
  expect(CHINESE.filter((text) => /(?<!只读|”|”的新)副本/.test(text))).toEqual([]);
});

test('Chinese writes a duration with the symbols that computed durations have', () => {
  // Learn states a learner's time in words, because it is not a duration in a run.
  const ofLearn = STRINGS.filter(([key]) => key.startsWith('topics.')).map(([, text]) => text);
  const withoutMoments = CHINESE.filter((text) => !ofLearn.includes(text)).map((text) =>
    text.replaceAll(/第[^秒，。]+秒/g, ''),
  );
  expect(withoutMoments.filter((text) => /[\d}] ?(?:毫?秒|分钟)/.test(text))).toEqual([]);
});

test('no string says “all 2”', () => {
  addStrings('en', english);
  // A number of slots after "all" is that of the whole cluster.
  const counted = listStrings(english).filter(([, text]) =>
    /\ball (?:the |its )?\{\{\w+\}\}(?! slots)/i.test(text),
  );
  const twos = new Proxy({}, { get: () => 2 });

  const texts = counted.map(([key]) => translate('en', key.replace(/_other$/, ''), twos));

  expect(texts).toContain('If both nodes lose power');
  expect(texts.filter((text) => !/\bboth\b/i.test(text ?? ''))).toEqual([]);
});

/** Commands, directive values, slot numbers and the formula of a slot are written as in Redis. */
const AS_IN_REDIS =
  /`port \d+`|-p \d+|“[^”]*”|WAIT 1 \d+|<key> <db> \d+|(?:slot|槽|mod|modulo|模|对) \d+|failover-timeout.*|15000 ms/gi;

test('long numbers in strings are grouped with narrow spaces', () => {
  const texts = [
    ...CHINESE,
    ...listStrings(english).map(([, text]) => text),
    ...PAIRS.map(({ en }) => en),
  ];
  const untranslated = new Set(PAIRS.filter(({ en, zh }) => en === zh).map(({ en }) => en));

  const others = texts.filter((text) =>
    (untranslated.has(text) ? /\d,\d{3}\b/ : /\d{5}|\d[, ]\d{3}\b/).test(
      text.replaceAll(AS_IN_REDIS, ''),
    ),
  );

  expect(others).toEqual([]);
});

test('an inserted quantity is grouped, but a slot number is not', () => {
  addStrings('en', english);

  expect(translate('en', 'setup.noteWorkload', { clients: 8, rate: 100_000 })).toBe(
    '8 clients, 100\u202f000 commands/s',
  );
  expect(translate('en', 'slots.keysIn', { slot: 10_778 })).toMatch(/slot 10778$/);
});
