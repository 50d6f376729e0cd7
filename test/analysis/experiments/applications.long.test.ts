import { expect, test } from 'vitest';
import { conclusionOf, planExperiment } from '../../../src/analysis/experiments/Experiment.ts';
import { runRows } from '../../../src/analysis/experiments/runRows.ts';
import { searchViolation } from '../../../src/analysis/experiments/searchViolation.ts';
import { answerText } from '../../../src/cli/try/answerText.ts';
import { engineApi } from '../../../src/engine/engineApi.ts';
import {
  readQuestionFile,
  readQuestionLink,
  writeQuestionLink,
} from '../../../src/formats/questions/questionFile.ts';
import { applicationSetup, exampleSetup } from '../../support/ApplicationRun.ts';
import { HostBench } from '../../support/hostBench.ts';
import { answered, caseOf, HERE, questionOf, valueOf } from '../../support/manyRuns.ts';

const NO_VIOLATION = [{ figure: 'violations', atMost: 0, percent: 100, case: null }] as const;

test.each([
  ['sale-get-set', '', []],
  ['sale-decr', '', ['lag', 'kill']],
  ['payment-retry', 'mode replication', ['loseReply']],
  ['lock-set-nx', 'mode replication; replicas 0', ['pauseClient']],
  ['own-write-replica', 'mode sentinel', ['lag']],
  ['stampede-rebuild', '', []],
])('the search breaks %s, and its run shows the same violation', async (id, settings, acts) => {
  const { last, trials } = await searchViolation(
    {
      setup: exampleSetup(id, settings),
      inputs: [{ atUs: 0, input: { type: 'replication.delay', delayUs: 200_000 } }],
    },
    { ...HERE, count: 2 },
  );
  if (last === null) throw new Error('nothing was found');
  expect([trials[0]?.row, trials.at(-1)?.row.map(({ act }) => act)]).toEqual([[], acts]);
  const { summary } = new HostBench(engineApi).get('run.open', { ...last.run, atUs: last.endUs });
  expect(summary.application?.violations[0]?.message).toBe(last.metrics.message);
});

test('a search without a finding tells which runs recorded nothing after their fault', async () => {
  const source = `const setup = (redis) => redis.set('open', 1);
    async function request(redis, { number }) { if (await redis.get('open')) record('n', number); }
    function check(history) { history.expectUnique('n'); }`;
  const setup = applicationSetup(source, 'mode replication; replicas 0', 1);
  const { last, failure, trials, planned } = await searchViolation({ setup, inputs: [] }, HERE);
  expect([last, failure, trials.length]).toEqual([null, null, planned]);
  // The program never writes, so no reply is lost either.
  const open = trials.filter(({ isConclusive }) => !isConclusive).map(({ row }) => row[0]?.act);
  expect(new Set(open)).toEqual(new Set(['kill', 'powerOff', 'restart', 'loseReply']));
});

test('an experiment compares the violations of two programs', async () => {
  const experiment = await answered({
    given: 'mode sentinel',
    choices: ['application sale-decr', 'application sale-wait; application-rate 5'],
    cases: [caseOf('0 delay replication by 400 ms', '1 kill A')],
    must: NO_VIOLATION,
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
    must: NO_VIOLATION,
  };
  const question = valueOf(readQuestionFile(JSON.stringify(file)));
  const experiment = await answered(valueOf(readQuestionLink(writeQuestionLink(question) ?? '')));
  expect(conclusionOf(experiment, false)).toBe('invalid');
  expect(answerText(experiment)).toContain(text);
});

test.each([{ must: NO_VIOLATION }, { given: 'application-rate 5' }])(
  '%j needs an application',
  (part) => {
    expect(planExperiment(questionOf(part))).toMatchObject({ error: { code: 'needsApplication' } });
  },
);

test('a pause outlasts a lock of 30 s', async () => {
  const source =
    exampleSetup('lock-set-nx').workload.application?.source.replace('7000', '30000') ?? '';
  const settings = 'mode replication; replicas 0; appendonly yes; appendfsync always';
  const { last } = await searchViolation(
    { setup: applicationSetup(source, settings, 1), inputs: [] },
    HERE,
  );
  expect(last).toMatchObject({ row: [{ act: 'longPause' }], metrics: { verdict: 'broken' } });
});
