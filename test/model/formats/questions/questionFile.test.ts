import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { planExperiment } from '../../../../src/analysis/runs/experiments/Experiment.ts';
import {
  isSameDeployment,
  readQuestionFile,
  writeQuestionFile,
} from '../../../../src/model/formats/questions/questionFile.ts';
import {
  readQuestionLink,
  writeQuestionLink,
} from '../../../../src/model/formats/questions/questionLink.ts';
import { readSettings } from '../../../../src/model/formats/settings/readSettings.ts';
import {
  TOPICS,
  builtInQuestion,
} from '../../../../src/analysis/runs/experiments/builtInQuestions.ts';
import { caseOf, questionOf, DEFAULT_CLUSTER, valueOf } from '../../../support/manyRuns.ts';

const DEPLOYMENTS = [
  '',
  'mode sentinel; sites 3',
  'mode replication',
  'masters 5; replicas 0; sites 2',
];

test.each(DEPLOYMENTS)(
  'every built-in question works with "%s" and round-trips through file and link',
  (settings) => {
    const { setup } = readSettings(DEFAULT_CLUSTER, settings);
    for (const topic of TOPICS) {
      const question = builtInQuestion(topic, setup, []);

      expect([topic, planExperiment(question)]).toMatchObject([topic, { ok: true }]);
      expect(valueOf(readQuestionFile(writeQuestionFile(question)))).toEqual(question);
      expect(valueOf(readQuestionLink(`${writeQuestionLink(question)}).`))).toEqual(question);
    }
  },
);

test('a hand-written question needs only its faults', () => {
  const read = readQuestionFile('{ "question": 1, "cases": [{ "faults": ["0 kill A"] }] }');

  expect(valueOf(read)).toEqual(questionOf({ seeds: 100 }));
});

test('a link keeps names in any script, a truncated link is reported as damaged, and a long question has no link', () => {
  const question = questionOf({ cases: [{ name: '机房断电 ✕', faults: [], metrics: [] }] });
  const link = writeQuestionLink(question) ?? '';

  expect(valueOf(readQuestionLink(link))).toEqual(question);
  expect(readQuestionLink(link.slice(0, 90))).toMatchObject({ error: { code: 'linkDamaged' } });
  expect(
    writeQuestionLink(questionOf({ choices: Array.from({ length: 12 }, () => 'x'.repeat(4_000)) })),
  ).toBeNull();
});

const CASES = '"question": 1, "cases": [{ "faults": [] }]';

test.each([
  ['{', 'not valid JSON'],
  ['{ "cases": [] }', '"question": 1 is missing'],
  ['{ "question": 2 }', 'newer version'],
  ['{ "question": 1 }', 'cases must be a list of 1 to 12'],
  [`{ ${CASES}, "musts": [] }`, 'Unknown field "musts"'],
  [`{ ${CASES}, "seeds": 10001 }`, 'from 1 to 10000'],
  [`{ ${CASES}, "must": [{ "figure": "lost" }] }`, 'must.atMost'],
  [`{ ${CASES}, "must": [{ "figure": "lost", "atMost": 0, "case": 1 }] }`, 'must.case'],
  [
    `{ ${CASES}, "setup": { "network": { "sites": { "ofHost": [9], "latencyUs": 1 } } } }`,
    'sites.ofHost',
  ],
])('%s is refused with its cause', (text, cause) => {
  expect(readQuestionFile(text)).toMatchObject({ error: { text: expect.stringContaining(cause) } });
});

test('more runs than a question may have are refused before any is planned', () => {
  const question = questionOf({ seeds: 10_000, choices: Array.from({ length: 11 }, () => '') });

  expect(planExperiment(question)).toMatchObject({ error: { code: 'tooManyRuns' } });
});

test('the examples of the manual are understood', () => {
  const page = readFileSync(new URL('../../../../docs/many-runs.md', import.meta.url), 'utf8');
  const block = (kind: string): string => page.split(`\`\`\`${kind}\n`)[1]?.split('```')[0] ?? '';
  const question = valueOf(readQuestionFile(block('json')));

  const { many } = valueOf(
    planExperiment({ ...question, cases: [caseOf(...block('text').split('\n'))] }),
  );

  expect(many.choices[1]?.cases[0]).toHaveLength(5);
});

test('a deployment that came by a file is the same as the open one, with any seed', () => {
  const { setup } = valueOf(readQuestionFile(writeQuestionFile(questionOf())));

  expect(isSameDeployment(setup, { ...DEFAULT_CLUSTER, seed: 7 })).toBe(true);
  expect(isSameDeployment(setup, readSettings(DEFAULT_CLUSTER, 'hz 20').setup)).toBe(false);
});
