/**
 * Heuristic checks that an English and a Chinese text agree in numbers and units, node names,
 * placeholders, Redis terms and negation.
 */

export interface Pair {
  readonly place: string;
  readonly en: string;
  readonly zh: string;
}

/** Every bilingual text in some data, with its path. */
export function pairsIn(data: unknown, place: string): readonly Pair[] {
  if (typeof data !== 'object' || data === null) return [];
  const { en, zh } = data as Partial<Pair>;
  if (typeof en === 'string' && typeof zh === 'string') return [{ place, en, zh }];
  return Object.entries(data).flatMap(([key, value]) => pairsIn(value, `${place}.${key}`));
}

/** @returns the differences, or an empty list if the texts may mean the same */
export function differences(pair: Pair): readonly string[] {
  // Commands and values are the same in any language.
  if (pair.en === pair.zh) return [];
  const [en, zh] = [withoutParameters(pair.en), withoutParameters(pair.zh)];
  return [
    ...apart('parameter', parametersIn(pair.en), parametersIn(pair.zh)),
    ...numbersApart(en, zh),
    ...apart('time', timesIn(en, TIMES_EN), timesIn(zh, TIMES_ZH)),
    ...apart('node', nodesIn(en), nodesIn(zh)),
    ...redisWordsIn(zh)
      .filter((word) => !knowsWord(en, word))
      .map((word) => `word ${word}`),
    ...denialsApart(en, zh),
  ];
}

/** Chinese sentences that translate several different English ones. */
export function sharedBy(pairs: readonly Pair[]): readonly string[] {
  const english = new Map<string, Set<string>>();
  for (const { en, zh } of pairs) {
    // Single words may well have the same translation.
    if ((withoutParameters(zh).match(/\p{Script=Han}/gu) ?? []).length < SENTENCE_MIN) continue;
    const same = english.get(zh) ?? new Set<string>();
    // A heading and a caption may differ in capitals, which Chinese does not have.
    if (![...same].some((other) => other.toLowerCase() === en.toLowerCase())) same.add(en);
    english.set(zh, same);
  }
  return [...english].flatMap(([zh, same]) =>
    same.size > 1 ? [`${zh}: ${[...same].join(' | ')}`] : [],
  );
}

const SENTENCE_MIN = 5;

function apart(what: string, en: readonly string[], zh: readonly string[]): readonly string[] {
  return [...without(en, zh), ...without(zh, en)].map((one) => `${what} ${one}`);
}

function without<T>(all: readonly T[], known: readonly T[]): readonly T[] {
  return [...new Set(all)].filter((one) => !known.includes(one));
}

function parametersIn(text: string): readonly string[] {
  return text.match(/\{\w+\}/g) ?? [];
}

function withoutParameters(text: string): string {
  return text.replaceAll(/\{\{?\w+\}?\}/g, ' ').replaceAll(/(?<=\d)[, \u202f](?=\d{3})/g, '');
}

const ENGLISH_NUMBERS = 'zero one two three four five six seven eight nine ten eleven twelve'.split(
  ' ',
);
const CHINESE_DIGITS = '零一二三四五六七八九十';
/** English words that Chinese expresses with a number. */
const HIDDEN: Readonly<Record<number, RegExp>> = {
  2: /\b(?:both|twice|second|between|again|QR)\b/i,
  3: /\b(?:third|triangle)\b/i,
  10: /\btenth/i,
};

/** The number one is ignored, because both languages use it as an article. */
function numbersApart(en: string, zh: string): readonly string[] {
  const words = (en.toLowerCase().match(/[a-z]+/g) ?? []).map(
    (word, at, all) => ENGLISH_NUMBERS.indexOf(word) * (all[at + 1] === 'thousand' ? 1_000 : 1),
  );
  const english = [...digitsIn(en), ...words.filter((value) => value > 1)];
  const chinese = [...digitsIn(zh), ...chineseNumbers(zh)];
  const onlyChinese = without(chinese, english).filter((one) => !HIDDEN[one]?.test(en));
  return [...without(english, chinese), ...onlyChinese].map((one) => `number ${one}`);
}

function digitsIn(text: string): readonly number[] {
  const found = text.matchAll(/(?<![\w./-])(\d+(?:\.\d+)?)(\s?万)?/g);
  return [...found].map(([, digits, tenThousands]) => Number(digits) * (tenThousands ? 10_000 : 1));
}

function chineseNumbers(text: string): readonly number[] {
  return [...text.matchAll(/(十?)([二两双三四五六七八九十]|(?<=十)一)(千?)/g)].map(
    ([, ten, digit = '', thousand]) =>
      (CHINESE_DIGITS.indexOf(digit.replace(/[两双]/, '二')) + (ten ? 10 : 0)) *
      (thousand ? 1_000 : 1),
  );
}

type Units = readonly (readonly [RegExp, string])[];
const TIMES_EN: Units = [
  [/(\d+(?:\.\d+)?) (?:s|seconds?)\b/g, 's'],
  [/\bsecond (\d+)/g, 's'],
  [/(\d+(?:\.\d+)?) ms\b/g, 'ms'],
  [/(\d+(?:\.\d+)?) minutes?\b/g, 'min'],
];
const TIMES_ZH: Units = [
  [/(\d+(?:\.\d+)?) ?(?:秒|s\b)/g, 's'],
  [/(\d+(?:\.\d+)?) ?(?:毫秒|ms\b)/g, 'ms'],
  [/(\d+(?:\.\d+)?) ?分钟/g, 'min'],
];

function timesIn(text: string, units: Units): readonly string[] {
  return units.flatMap(([like, unit]) =>
    [...text.matchAll(like)].map(([, value]) => `${value} ${unit}`),
  );
}

/**
 * A bare A can be the English article. It is required if the Chinese names node A, but the reverse
 * cannot be checked.
 */
function nodesIn(text: string): readonly string[] {
  return text.match(/(?<![\w/])(?:[B-F](?:\/\d)?|A\/\d|S\d)(?![\w/])/g) ?? [];
}

function redisWordsIn(text: string): readonly string[] {
  return text.match(/(?<![\w-])(?:[A-Z]{3,}|[a-z]+(?:-[a-z]+)+)(?![\w-])/g) ?? [];
}

function knowsWord(en: string, word: string): boolean {
  if (word === 'AOF') return /append-only|AOF/i.test(en);
  return en.toLowerCase().includes(word.toLowerCase());
}

/** Setting values such as `no` are not negations. */
const VALUES =
  /\b[a-z]+(?:-[a-z]+)+ (?:is )?(?:yes|no)\b|OF NO ONE|\bto no\b|appendfsync no|\bor not\b/g;
const DENIES_EN =
  /\b(?:not|no|never|nobody|none|nothing|cannot|refuses?|refused|rejects?|rejected)\b/i;
/** Words that can express a negation from the other language. */
const LACKS_ZH = /[不没无别未拒非断失丢只]|取消|隔离|切勿|正常|暂停/;
const DENIES_ZH = /不(?!同|一致|完整|互相|过)|没|无法|未|拒|别(?!的|处|人)/;
const LACKS_EN = new RegExp(
  `\\b(?:${[
    'not|no|never|nobody|none|nothing|nowhere|cannot|nor|without|neither|refus\\w+|reject\\w*|denied|un\\w+|im\\w+|fail\\w*|los\\w+|lacks?',
    'gone|miss\\w*|left|leaves?|aside|silent|silence|down|behind|slower|stale|empty|free|off|stops?|stays?|open|spare',
    'too|only|just|yet|before|later|past|less|few\\w*|except|other\\w*|instead|strangers?|differ|distinct|wrong|kept',
    'more than|outgrows|all must|any|wherever|whatever|goes on|sent on',
  ].join('|')})\\b`,
  'i',
);

function denialsApart(en: string, zh: string): readonly string[] {
  const plain = en.replaceAll(VALUES, '');
  return [
    ...(DENIES_EN.test(plain) && !LACKS_ZH.test(zh) ? ['only the English has a negation'] : []),
    ...(DENIES_ZH.test(zh) && !LACKS_EN.test(en) ? ['only the Chinese has a negation'] : []),
  ];
}
