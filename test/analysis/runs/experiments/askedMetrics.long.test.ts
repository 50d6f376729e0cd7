import { describe, expect, test } from 'vitest';
import { reuseRuns } from '../../../../src/analysis/runs/experiments/factors/reuseRuns.ts';
import { withNeedsOf } from '../../../../src/analysis/runs/experiments/factors/withNeedsOf.ts';
import { ManyRuns } from '../../../../src/analysis/runs/experiments/ManyRuns.ts';
import { readChoices } from '../../../../src/analysis/runs/experiments/planRuns.ts';
import { checkRequirements } from '../../../../src/analysis/runs/experiments/requirements.ts';
import { runRows } from '../../../../src/analysis/runs/experiments/runRows.ts';
import {
  METRIC_NAMES,
  METRICS,
  type MetricName,
} from '../../../../src/model/formats/questions/metrics.ts';
import type { Question } from '../../../../src/model/formats/questions/Question.ts';
import { readQuestionFile } from '../../../../src/model/formats/questions/questionFile.ts';
import {
  readQuestionLink,
  writeQuestionLink,
} from '../../../../src/model/formats/questions/questionLink.ts';
import { readShard, writeShard } from '../../../../src/node/cli/try/shardFile.ts';
import { addStrings, translatorFor } from '../../../../src/text/i18n/translate.ts';
import { describeAnswer } from '../../../../src/text/sentences/manyRuns/describeAnswer.ts';
import { formatWithUnit } from '../../../../src/text/sentences/manyRuns/describeQuestion.ts';
import { english } from '../../../support/allEnglish.ts';
import { answered, questionOf, valueOf } from '../../../support/manyRuns.ts';

addStrings('en', english);
const t = translatorFor('en');
const LIGHT = 'clients 1; rate 2; reads 0';

function asking(metrics: readonly MetricName[], settings = LIGHT, fault = '0 kill A'): Question {
  return questionOf({ settings, cases: [{ name: '', faults: [fault], metrics }] });
}

/** Reads and plans a question file, and returns the question or the error's text. */
function read(fields: object): Question | string {
  const file = JSON.stringify({ question: 1, cases: [{ faults: ['0 kill A'] }], ...fields });
  const question = readQuestionFile(file);
  if (!question.ok) return question.error.text;
  const choices = readChoices(question.value);
  return choices.ok ? question.value : choices.error.text;
}

describe('a question', () => {
  test('keeps fields of INFO and lower limits in its link', () => {
    const requirements = [{ metric: 'ClusterInfo.cluster_size', atLeast: 3 }];

    const question = read({ requirements }) as Question;

    expect(valueOf(readQuestionLink(writeQuestionLink(question) ?? '')).requirements).toEqual([
      { metric: 'clusterInfo.cluster_size', atLeast: 3, percent: 100, case: null },
    ]);
  });

  test.each([
    [
      { metric: 'info.used_memry', atMost: 1 },
      'no numeric field "used_memry". Did you mean info.used_memory?',
    ],
    [{ metric: 'info.cluster_size', atMost: 1 }, 'Did you mean clusterInfo.cluster_size?'],
    [{ metric: 'info.role', atMost: 1 }, 'INFO has no numeric field "role".'],
    [{ metric: 'fullSyncs' }, 'atMost or requirements.atLeast is missing'],
    [{ metric: 'fullSyncs', atLeast: 'many' }, 'atLeast must be a number'],
    [{ metric: 'fullSyncs', atLeast: 2, atMost: 1 }, 'must not be greater than atMost'],
  ])('with the requirement %j is rejected before any run', (requirement, text) => {
    expect(read({ requirements: [requirement] })).toContain(text);
  });

  test('about the bus is rejected unless every choice is a cluster', () => {
    const requirements = [{ metric: 'busBytesPerSecond', atMost: 1 }];

    expect(read({ requirements, choices: ['', 'mode sentinel'] })).toContain('needs Cluster');
  });
});

describe('a requirement with atLeast', () => {
  test.each([
    [{ atLeast: 10 }, null],
    [{ atLeast: 99.9 }, '“Availability (%)” is below 99.9'],
    [{ atLeast: 1, atMost: 2 }, '“Availability (%)” is not between 1 and 2'],
  ])('%j has the violation %s', async (limits, violation) => {
    const requirement = { metric: 'availabilityPercent', percent: 100, case: null } as const;

    const experiment = await answered({
      settings: LIGHT,
      requirements: [{ ...requirement, ...limits }],
    });

    expect(checkRequirements(experiment.many).holding).toEqual(violation === null ? [0] : []);
    expect(describeAnswer(t, experiment).join(' ')).toContain(violation ?? 'met');
  });
});

test('an availability below 100 % is never shown as 100 %', () => {
  const shown = [99.5, 99.987, 99.99912, 100].map((value) =>
    formatWithUnit(t, 'availabilityPercent', value),
  );

  expect(shown).toEqual(['99.50 %', '99.987 %', '99.99912 %', '100 %']);
});

test('the CSV and a shard file have the asked metrics, even an infinite one', async () => {
  const metrics = ['convergenceS', 'clusterInfo.cluster_known_nodes'] as const;
  const experiment = await answered(asking(metrics, `replicas 0; ${LIGHT}`, '0 cut A from all'));

  const [header = [], row = []] = runRows(experiment.many);
  const [batch] = valueOf(
    readShard('shard', writeShard(experiment, { index: 1, count: 1 })),
  ).batches;

  expect(Object.fromEntries(header.map((name, at) => [name, row[at]]))).toMatchObject({
    convergenceS: 'Infinity',
    'clusterInfo.cluster_known_nodes': 3,
    unrecoveredRuns: 1,
  });
  expect(header).not.toContain('fullSyncs');
  expect(batch?.runs.map(METRICS.convergenceS.of)).toEqual([Infinity]);
});

test('runs are reused only if they have the asked metrics, and then equal new runs', async () => {
  const { many: both } = await answered(asking(['fullSyncs', 'convergenceS']));
  const { many: fresh } = await answered(asking(['fullSyncs']));
  const fewer = valueOf(ManyRuns.of(fresh.question));
  const more = valueOf(ManyRuns.of(both.question));

  reuseRuns(both, fewer);
  reuseRuns(fresh, more);

  expect(fewer.batches()).toEqual(fresh.batches());
  expect(more.done).toBe(0);
});

describe('withNeedsOf', () => {
  test.each([
    ['busBytesPerSecond', 'mode sentinel; quorum 2', `mode cluster; ${LIGHT}`],
    ['staleReadPercent', LIGHT, 'read-from replicas; keys 100'],
    [
      'staleReadPercent',
      'replicas 0; reads 0; keys 50',
      'replicas 1; read-from replicas; reads 50',
    ],
    ['lostKeysPercent', LIGHT, 'keys 1000'],
    ['servedPerSecond', LIGHT, 'traffic even'],
    ['lostWrites', '', ''],
  ] as const)('for %s, to "%s", adds "%s"', (metric, settings, added) => {
    expect(withNeedsOf(asking([metric], settings), metric).added).toBe(added);
  });

  test('leaves a setting alone that the question varies', () => {
    const question = { ...asking(['fullSyncs'], 'replicas 0'), choices: ['', 'replicas 2'] };

    expect(withNeedsOf(question, 'fullSyncs')).toEqual({ question, added: '' });
  });

  test.each(['', LIGHT, 'mode sentinel', 'mode replication; replicas 0'])(
    'makes every metric valid from the settings "%s", and adds nothing the second time',
    (settings) => {
      for (const metric of METRIC_NAMES) {
        const { question } = withNeedsOf(asking([metric], settings), metric);

        valueOf(readChoices(question));
        expect([metric, withNeedsOf(question, metric).added]).toEqual([metric, '']);
      }
    },
  );

  test('gives stale reads that are more than none', async () => {
    const { question } = withNeedsOf(
      asking(['staleReadPercent'], 'replication-delay 100'),
      'staleReadPercent',
    );

    const { many } = await answered(question);

    expect(many.values(0, 0, 'staleReadPercent')[0]).toBeGreaterThan(1);
  });
});
