import { expect, test } from 'vitest';
import {
  conclusionOf,
  planExperiment,
} from '../../../../src/analysis/runs/experiments/Experiment.ts';
import { runRows } from '../../../../src/analysis/runs/experiments/runRows.ts';
import { answerText } from '../../../../src/node/cli/try/answerText.ts';
import { readQuestionFile } from '../../../../src/model/formats/questions/questionFile.ts';
import {
  readQuestionLink,
  writeQuestionLink,
} from '../../../../src/model/formats/questions/questionLink.ts';
import '../../../support/ApplicationRun.ts';
import { answered, caseOf, questionOf, valueOf } from '../../../support/manyRuns.ts';

const NO_VIOLATION = [{ metric: 'violations', atMost: 0, percent: 100, case: null }] as const;

test('an experiment compares the violations of two programs @costly', async () => {
  const experiment = await answered({
    settings: 'mode sentinel',
    choices: ['application sale-decr', 'application sale-wait; application-rate 5'],
    cases: [caseOf('0 delay replication by 400 ms', '1 kill A')],
    requirements: NO_VIOLATION,
  });
  const [header = [], ...rows] = runRows(experiment.many);
  expect(rows.map((row) => Math.sign(Number(row[header.indexOf('violations')])))).toEqual([1, 0]);
  expect([conclusionOf(experiment, false), conclusionOf(experiment, true)]).toEqual([
    'met',
    'notMet',
  ]);
  expect(answerText(experiment)).toMatch(/Ticket \d+ was sold more than once/);
});

test.each([
  ['', 'violations is unknown'],
  ["function check(history) { history.expectUnique('none'); }", 'violations is unknown'],
  ['function check() { missing(); }', 'line 2: ReferenceError'],
  [
    "function request(_, { number }) { if (number % 2) missing(); record('n', number); } function check(history) { history.expectUnique('n'); }",
    'Requests failed with an error of the program',
  ],
])('with the check %j, no requirement on violations is met', async (check, text) => {
  const application = ["function request(redis) { return redis.incr('k'); }", check];
  const file = {
    question: 1,
    application,
    settings: 'application-rate 1',
    seeds: 1,
    cases: [{ faults: [] }],
    requirements: NO_VIOLATION,
  };
  const question = valueOf(readQuestionFile(JSON.stringify(file)));
  const experiment = await answered(valueOf(readQuestionLink(writeQuestionLink(question) ?? '')));
  expect(conclusionOf(experiment, false)).toBe('invalid');
  expect(answerText(experiment)).toContain(text);
});

test.each([{ requirements: NO_VIOLATION }, { settings: 'application-rate 5' }])(
  '%j needs an application',
  (part) => {
    expect(planExperiment(questionOf(part))).toMatchObject({ error: { code: 'needsApplication' } });
  },
);

test('an experiment finishes a program with workers, and its opened run does so too', async () => {
  const experiment = await answered({
    settings: 'mode replication; application queue-brpop; application-rate 2',
    cases: [caseOf('0 lose reply to BRPOP'), caseOf('0 lose reply to HSET')],
    requirements: NO_VIOLATION,
  });
  const [header = [], ...rows] = runRows(experiment.many);
  expect(rows.map((row) => row[header.indexOf('violations')])).toEqual([1, 0]);
  expect(experiment.many.runOf(0, 0, 1)?.inputs.at(-1)?.input.type).toBe('application.finish');
  expect(answerText(experiment)).toContain('the application took no such step');
});
