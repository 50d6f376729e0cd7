import { expect, test } from 'vitest';
import { AnswerIndex } from '../../../src/text/search/AnswerIndex.ts';
import { searchEntries } from '../../../tools/build/site/searchEntries.ts';
import { readDocuments } from '../../../tools/vite/siteDocuments.mjs';
import { ANSWERS } from '../../../src/content/guide/answers/answers.table.ts';
import { MYTHS } from '../../../src/content/lessons/myths/myths.ts';
import { titleOf } from '../../../tools/build/site/titleOf.ts';
import { termsOf } from '../../../src/text/search/termsOf.ts';
import { REDIS_TERMS } from '../../../src/text/search/vocabulary.table.ts';
import { ERROR_TEXTS } from './errorTexts.table.ts';
import { HELD_OUT_SYMPTOMS, SYMPTOMS } from './symptoms.table.ts';
import { Errors } from '../../../src/simulator/engine/server/resp/errors.ts';

const DOCUMENTS = readDocuments();
const INDEX = new AnswerIndex(searchEntries(DOCUMENTS));

test.each([
  ['Why 16384 slots?', 'answers/slot-count.html'],
  ['What is split brain?', 'answers/split-brain.html'],
  ['什么是脑裂', 'answers/split-brain.html'],
  ['PSYNC or full sync?', 'answers/psync.html'],
  ['全量复制和增量复制的区别', 'answers/psync.html'],
  ['MOVED or ASK?', 'answers/moved-or-ask.html'],
  ['How does Sentinel pick a primary?', 'answers/replica-selection.html'],
  ['sentinel 怎么选主', 'answers/replica-selection.html'],
  ['集群怎样分片', 'answers/hash-slots.html'],
  ['Why 16,384?', 'answers/slot-count.html'],
  ['为什么要用哨兵集群', 'answers/three-sentinels.html'],
  ['How is a request routed in a cluster?', 'answers/hash-slots.html'],
  ['插槽', 'answers/hash-slots.html'],
  ['consistent hashing', 'answers/consistent-hashing.html'],
  ['how does replicaton work', 'answers/how-replication-works.html'],
  ['sentinal qourum', 'sentinel'],
  ['MOVED 3999 127.0.0.1:6381', 'errors.html#moved'],
  ['What is the difference between MOVED and ASK?', 'answers/moved-or-ask.html'],
  ['what if my master goes down', 'answers/master-crash.html'],
  ['full sync', 'answers/psync.html'],
  ['NOAUTH', '#noauth'],
  ['ERR value is not an int', '#invalid-number'],
  ['replication not happening', 'troubleshooting.html'],
  ['Redis master slave replication not happening', 'troubleshooting.html'],
  ['sentinel failover is wonky', 'guide/'],
  ['DEBUG SLEEP', 'manual/terminal.html'],
  ['How do I share a run?', 'manual/'],
])('the best result for "%s" is %s', (query, address) => {
  expect(INDEX.find(query, 'en')[0]?.url).toContain(address);
});

test.each(
  MYTHS.flatMap(({ claim, answer }) => [
    [claim.en, answer],
    [claim.zh, answer],
  ]),
)('the myth %s finds its answer', (claim, answer) => {
  expect(INDEX.find(claim, 'zh')[0]?.url).toBe(`guide/zh/answers/${answer}.html`);
});

test.each(['en', 'zh'] as const)('each question in %s finds its own answer', (language) => {
  const answerTo = (name: string) =>
    INDEX.find(titleOf(DOCUMENTS.get(`guide/${language}/answers/${name}.md`)), 'en')[0]?.url;

  expect(ANSWERS.map(({ name }) => answerTo(name))).toEqual(
    ANSWERS.map(({ name }) => `guide/answers/${name}.html`),
  );
});

test.each([...SYMPTOMS, ...HELD_OUT_SYMPTOMS])(
  '"%s" finds its troubleshooting',
  (query, answer) => {
    expect(INDEX.find(query, 'en')[0]?.url).toMatch(answer);
  },
);

test.each(ERROR_TEXTS)('the error "%s" finds its explanation', (text, anchor) => {
  expect(INDEX.find(text, 'en')[0]?.url.split('#')[1]).toBe(anchor);
});

test('the list of errors has the whole registry of the engine', () => {
  expect(ERROR_TEXTS.map(([text]) => text)).toEqual(
    expect.arrayContaining(Object.values(Errors).map(({ error }) => error)),
  );
});

test('a Chinese page gets the translation of a result, or else the English page', () => {
  expect(INDEX.find('homework', 'zh')[0]?.url).toContain('manual/zh/');
  expect(INDEX.find('如何嵌入到网页', 'zh')[0]?.url).toContain('manual/embedding.html');
});

test('a common question has its whole answer', () => {
  expect(INDEX.find('backlog vs buffer', 'en')[0]?.text).toMatch(
    /^A master has one backlog.{500,}See Replication\.$/,
  );
});

test('the old name of a setting finds what the setting does', () => {
  expect(INDEX.find('min-slaves-to-write', 'en')[0]?.text).toContain('fewer healthy replicas');
});

test.each([
  'How do I bake a cake?',
  'who won the world cup',
  'zxqv blorp',
  'happening',
  'master chef lasagne recipes',
  '今天天气怎么样',
  '(.*[',
  ' ',
])('"%s" finds nothing', (query) => {
  expect(INDEX.find(query, 'en')).toEqual([]);
});

test('no two concepts of the vocabulary become the same term', () => {
  const concepts = Object.keys(REDIS_TERMS).map((name) => termsOf(name).join());
  expect(concepts.filter((term, at) => concepts.indexOf(term) < at)).toEqual([]);
});

test('a log line has the explanation and the advice of the check', () => {
  const line =
    '7:M 02 Mar 2026 08:00:01.100 # I have keys for unassigned slot 12. Taking responsibility for it.';
  const [answer] = INDEX.find(line, 'en');

  expect(answer?.title).toMatch(/^The node loaded keys of slot 12, which had no owner/);
  expect(answer?.text).toContain('Run redis-cli -h HOST -p PORT CLUSTER NODES on this node');
  expect(INDEX.find(line, 'zh')[0]?.title).toContain('槽 12');
});
