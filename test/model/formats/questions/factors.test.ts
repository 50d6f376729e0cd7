import { expect, test } from 'vitest';
import { splitValues, factorsOf } from '../../../../src/model/formats/questions/factors.ts';
import {
  readQuestionFile,
  writeQuestionFile,
} from '../../../../src/model/formats/questions/questionFile.ts';
import {
  readQuestionLink,
  writeQuestionLink,
} from '../../../../src/model/formats/questions/questionLink.ts';
import { amountOf } from '../../../../src/model/formats/settings/amountOf.ts';
import { valueOf } from '../../../support/manyRuns.ts';

const FACTORS = [
  { setting: 'cluster-node-timeout', values: [1_000, '2 s'] },
  { setting: 'masters', values: [3, 12] },
];

function read(fields: object) {
  return readQuestionFile(JSON.stringify({ question: 1, cases: [{ faults: [] }], ...fields }));
}

test('the choices are the combinations of the factors, which a file and a link keep', () => {
  const question = valueOf(read({ factors: FACTORS }));

  expect(question.choices).toEqual([
    'cluster-node-timeout 1000; masters 3',
    'cluster-node-timeout 2 s; masters 3',
    'cluster-node-timeout 1000; masters 12',
    'cluster-node-timeout 2 s; masters 12',
  ]);
  expect(valueOf(readQuestionFile(writeQuestionFile(question)))).toEqual(question);
  expect(valueOf(readQuestionLink(writeQuestionLink(question) ?? ''))).toEqual(question);
});

test('edited choices replace the factors', () => {
  const edited = { ...valueOf(read({ factors: FACTORS })), choices: ['hz 20'] };

  expect(factorsOf(edited)).toEqual([]);
  expect(valueOf(readQuestionFile(writeQuestionFile(edited))).choices).toEqual(['hz 20']);
});

test.each([
  [{ factors: FACTORS, choices: [''] }, 'either "factors" or "choices"'],
  [{ factors: [...FACTORS, ...FACTORS] }, 'factors'],
  [{ factors: [{ setting: 'hz', values: [] }] }, 'factors.values'],
  [{ factors: [{ name: 'hz', values: [1] }] }, 'Unknown field "name"'],
])('%j is refused', (fields, cause) => {
  expect(read(fields)).toMatchObject({ error: { text: expect.stringContaining(cause) } });
});

test.each([
  ['node-timeout', '1.1 s', 1_100],
  ['fault-length', '500 ms', 0.5],
  ['repl-backlog-size', '1mb', 1_048_576],
  ['rate', '2k', 2_000],
  ['rate', '0', NaN],
  ['server', '7.2', NaN],
  ['S3 in site', '2', NaN],
])('the amount of %s %s is %d', (setting, value, amount) => {
  expect(amountOf(setting, value)).toBe(amount);
});

test.each([
  ['50,200', ['50', '200']],
  ['100,200,1000', ['100', '200', '1000']],
  ['1 s; 2 s，3 s', ['1 s', '2 s', '3 s']],
  ['5,000, 10,000', ['5,000', '10,000']],
  ['0,100', ['0', '100']],
  ['500, 1,500', null],
])('the typed values %s are %j', (typed, values) => {
  expect(splitValues(typed)).toEqual(values);
});
