/**
 * Searches lessons and runs for an error message, a setting or a question. Words match by prefix.
 * Chinese text, which has no spaces, matches by pairs of characters. Results are ranked by the
 * number of matching words, then by matches in the title.
 */

export interface Findable {
  readonly title: string;
  /** A short description of the topic of the lesson or run. */
  readonly topic: string;
  /** All other searchable text of the lesson or run, including its settings and commands. */
  readonly text: string;
}

const FILLERS = new Set(
  `a an and are be by can do does for from happen happens how i if in is it its lesson lessons me my of on one or redis run
  runs the them to what when where which who why will with 什么 怎么 怎样 为什 如何`.split(/\s+/),
);

/** Search synonyms. Any text that matches an entry's pattern is replaced by that entry's word. */
const SAME_WORDS: readonly (readonly [string, RegExp])[] = [
  ['lost', /\b(?:los(?:e|es|ing|s|ses)|data loss)\b|丢失|丢了|丢/g],
  ['replica', /\b(?:slaves?|secondar(?:y|ies)|cop(?:y|ies)|replicas)\b|从节点|副本/g],
  ['master', /\b(?:primar(?:y|ies)|leaders?|masters)\b|主节点/g],
  ['dies', /\b(?:die|died|dead|death|crash(?:es|ed)?|kill(?:s|ed)?)\b|宕机|崩溃|死/g],
  ['power', /\bpower (?:cut|failure|outage)s?\b|断电/g],
  ['cut', /\b(?:partition(?:s|ed)?|split.brain|netsplit|isolated)\b|脑裂|分区|切断/g],
  ['site', /\b(?:(?:availability )?zones?|data ?cent(?:er|re)s?|sites)\b|可用区|数据中心|机房/g],
  ['aof', /\bappend-?only\b/g],
  ['sentinel', /\bsentinels\b|哨兵/g],
  ['write', /\bwrit(?:es|ing|ten)\b|写入/g],
  ['failover', /\b(?:fails? over|takes? over)\b|故障转移/g],
];

/** @returns the matches, best first, or all items for an empty query */
export function search<T>(
  query: string,
  all: readonly T[],
  read: (one: T) => Findable,
): readonly T[] {
  const terms = termsOf(query, all.map(read));
  if (terms.length === 0) return all;
  const scored = all.map((one) => ({ one, ...score(terms, read(one)) }));
  // Keep only the items that match the most search terms, and require more than half of the terms
  // to match.
  const needed = Math.max(Math.floor(terms.length / 2) + 1, ...scored.map(({ found }) => found));
  return scored
    .filter(({ found }) => found >= needed)
    .toSorted((a, b) => b.weight - a.weight)
    .map(({ one }) => one);
}

/** Counts a search term's occurrences in a text. */
type Term = (text: string) => number;

const HAN = /\p{Script=Han}/u;
/** Matches an error or command in capitals, so that MOVED is distinct from "moved". */
const CAPITALS = /\b[A-Z]{3,}\b/g;
/** Matches a setting or file name, which is searched as one term. */
const JOINED = /[a-z]+(?:[-._][a-z]+)+/gi;

function termsOf(query: string, all: readonly Findable[]): readonly Term[] {
  const isUsed = (word: string): boolean =>
    all.some(({ title, topic, text }) => `${title} ${topic} ${text}`.includes(word));
  const names = (query.match(JOINED) ?? []).map((name) => plain(name).trim());
  const rest = query.replace(JOINED, ' ');
  const capitals = (rest.match(CAPITALS) ?? []).filter(isUsed);
  const words = plain(capitals.reduce((left, word) => left.replace(word, ' '), rest))
    .split(' ')
    .flatMap((word) => (HAN.test(word) ? pairsOf(word) : word || []));
  const significant = words.filter((word) => !FILLERS.has(word));
  const hasTerms = names.length + capitals.length + significant.length > 0;
  return [
    ...capitals.map(
      (word): Term =>
        (text) =>
          timesIn(text, word),
    ),
    ...[...new Set([...names, ...(hasTerms ? significant : words)])].map((word): Term => {
      const beginning = HAN.test(word) ? word : ` ${word.replace(/(?<=\w{4})(?:ing|s)$/, '')}`;
      return (text) => timesIn(plain(text), beginning);
    }),
  ];
}

function timesIn(text: string, part: string): number {
  return text.split(part).length - 1;
}

function pairsOf(word: string): readonly string[] {
  const count = Math.max(1, word.length - 1);
  return Array.from({ length: count }, (_, at) => word.slice(at, at + 2));
}

function score(terms: readonly Term[], { title, topic, text }: Findable) {
  const weights = terms.map(
    (times) => (times(title) > 0 ? 8 : 0) + (times(topic) > 0 ? 4 : 0) + Math.min(3, times(text)),
  );
  return {
    found: weights.filter((weight) => weight > 0).length,
    weight: weights.reduce((sum, weight) => sum + weight, 0),
  };
}

/** A cache of normalized texts, because the same texts are searched on every keystroke. */
const plainTexts = new Map<string, string>();
const PLAIN_TEXTS_MAX = 2_000;

/** Normalizes text to lower-case letters and digits, with a space before each word. */
function plain(text: string): string {
  const known = plainTexts.get(text);
  if (known !== undefined) return known;
  const small = text.normalize('NFKC').toLowerCase();
  const same = SAME_WORDS.reduce((all, [word, others]) => all.replace(others, ` ${word} `), small);
  const apart = same.replace(/\p{Script=Han}+/gu, ' $& ');
  const words = ` ${apart.replace(/[^\p{L}\p{N}]+/gu, ' ')}`;
  if (plainTexts.size >= PLAIN_TEXTS_MAX) plainTexts.clear();
  plainTexts.set(text, words);
  return words;
}
