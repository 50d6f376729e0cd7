import { expect, test } from 'vitest';
import {
  findDecidingTrial,
  measureCoverage,
} from '../../../../src/analysis/runs/breaking/findings.ts';
import { playTrial } from '../../../../src/analysis/runs/breaking/playTrial.ts';
import {
  searchViolation,
  type ViolationSearch,
} from '../../../../src/analysis/runs/breaking/searchViolation.ts';
import { STOPPED } from '../../../../src/analysis/runs/experiments/Workers.ts';
import { fail } from '../../../../src/model/base/Result.ts';
import { englishWords } from '../../../../src/node/cli/try/answerText.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import type { Answer } from '../../../../src/model/protocol/messages.ts';
import type { TrialPlan, TrialResult } from '../../../../src/model/protocol/Trial.ts';
import {
  describeResends,
  describeSearch,
} from '../../../../src/text/sentences/breaking/searchWords.ts';
import { applicationSetup } from '../../../support/ApplicationRun.ts';
import { HostBench } from '../../../support/hostBench.ts';
import { searchHere } from '../../../support/searchHere.ts';

const setupOf = (source: string) => applicationSetup(source, 'mode replication; replicas 0', 2, 2);
const UNIQUE = "function check(history) { history.expectUnique('n'); }";
const LIMITER = `async function request(redis) {
    if ((await redis.incr('hits')) === 1) await redis.expire('hits', 60);
    if (Date.now() < 0)
      return 'never';
  }
  async function finalCheck(history, redis) { history.expect((await redis.ttl('hits')) !== -1, 'no TTL'); }`;
/** Its rule is also broken for a moment by every task that is still waiting. */
const QUEUE = `async function request(redis, { number }) {
    if (number === 30) record('queued', await redis.rpush('tasks', 1));
    else if (number % 4 === 1 && (await redis.lpop('tasks'))) record('ran', 1);
  }
  function check(history) { history.expect(history.records('ran').length >= history.records('queued').length, 'not run'); }`;

test.each([
  [
    'a step that occurs only at the start',
    LIMITER,
    'unbroken',
    'the reply to INCR on line 2 was lost',
  ],
  [
    'a lasting violation after a temporary one',
    QUEUE,
    'temporary',
    'the reply to LPOP on line 3 was lost',
  ],
])(
  'the search finds %s, and its run shows the violation @costly',
  async (_, source, first, text) => {
    const search = await searchHere(setupOf(source));
    const { inputs = [], atUs = 0, outcome, application } = findDecidingTrial(search) ?? {};
    expect([search.trials[0]?.outcome, outcome]).toEqual([first, 'broken']);
    expect(describeSearch(englishWords(), search)[1]).toContain(text);
    const { summary } = new HostBench(engineApi).get('run.open', {
      setup: search.setup,
      inputs,
      atUs,
    });
    expect(summary.application?.violations).toEqual(application?.violations);
  },
);

test('a resent command is reported beside the verdict, unless the options prevent it @costly', async () => {
  const program = (options: string): string => `const client = new (require('ioredis'))(${options});
    async function request(_, { number }) { record('n', await client.incr('k' + number)); }
    function check(history) { for (const one of history.records('n')) history.expect(one.value === 1, 'twice', one); }`;
  const t = englishWords();
  // Only the run without faults and those with a resent command matter here.
  const searchResends = async (source: string): Promise<ViolationSearch> => {
    let first: Answer<TrialResult> | undefined;
    const play = (plan: TrialPlan): Answer<TrialResult> =>
      JSON.stringify(plan.inputs).includes('resend')
        ? playTrial(engineApi, plan)
        : (first ??= playTrial(engineApi, plan));
    const workers = { count: 1, playTrial: (plan: TrialPlan) => Promise.resolve(play(plan)) };
    return searchViolation({ setup: setupOf(source), inputs: [] }, workers);
  };

  const resent = await searchResends(program(''));
  const prevented = await searchResends(program('{ maxRetriesPerRequest: 0 }'));

  expect(findDecidingTrial(resent)).toBeUndefined();
  expect(describeSearch(t, resent)[1]).toContain('in which the client resent no command');
  expect(describeResends(t, resent).join(' ')).toMatch(
    /^A resent command breaks the rule: .*INCR on line 2.*maxRetriesPerRequest: 0.*“twice”/,
  );
  expect(describeResends(t, prevented)).toEqual(['', t('breaking.resendNone')]);
});

test('a stopped search keeps its finished runs', async () => {
  const search = await searchViolation(
    { setup: setupOf(LIMITER), inputs: [] },
    {
      count: 2,
      playTrial: (plan) =>
        Promise.resolve(plan.inputs.length > 0 ? fail(STOPPED) : playTrial(engineApi, plan)),
    },
  );
  expect(search).toMatchObject({ failure: STOPPED, trials: [{ outcome: 'unbroken' }] });
});

test('the result and the coverage do not depend on the order in which workers answer @costly', async () => {
  let asked = 0;
  const reordered = await searchViolation(
    { setup: setupOf(LIMITER), inputs: [] },
    {
      count: 3,
      playTrial: async (plan) => {
        if (asked++ === 1) await new Promise(setImmediate);
        return playTrial(engineApi, plan);
      },
    },
  );
  expect(reordered).toEqual(await searchHere(setupOf(LIMITER)));
  expect(measureCoverage(reordered)).toMatchObject({
    steps: 3,
    stepsWithFault: 3,
    linesNotRun: [4],
  });
});

test.each([
  [
    "function request() { sleep(5).then(() => renew()); record('n', Math.random()); }",
    /^Error.*unhandled.*renew/,
  ],
  [
    "async function setup(redis) { for (;;) await redis.blpop('q', 1); } function request() {}",
    /\bstart\b/,
  ],
  [
    "async function request(redis, { number }) { while (number === 1) await redis.blpop('q', 1); }",
    /\bstart\b/,
  ],
])('the search tries no fault on %s', async (source, text) => {
  const search = await searchHere(setupOf(source + UNIQUE));
  expect(search.trials).toHaveLength(1);
  expect(describeSearch(englishWords(), search).join(' ')).toMatch(text);
});

test('a program that retries a cross-slot MULTI is reported before its first run is finished @costly', async () => {
  const source = `async function request(redis) {
      for (let tries = 0; tries < 30; tries++)
        try { return await redis.multi().incr('a').incr('b').exec(); } catch { await sleep(1000); }
    }
    function finalCheck(history) { history.expect(false, 'finalCheck ran'); }`;
  const search = await searchHere(applicationSetup(source, 'mode cluster', 50));
  expect(search.trials).toMatchObject([
    { outcome: 'error', inputs: [], final: { verdict: 'unfinished' } },
  ]);
  expect(search.trials[0]?.application.error).toEqual({
    text: 'All keys in the pipeline should belong to the same slots allocation group',
    line: 3,
  });
});

test('a request that throws its own error without a fault does not end the search', async () => {
  const source = LIMITER.replace('Date.now() < 0', 'true').replace(
    "return 'never'",
    "throw new Error('sold out')",
  );
  const { trials } = await searchHere(setupOf(source));
  expect([trials[0]?.outcome, trials.at(-1)?.outcome]).toEqual(['error', 'broken']);
});

test.each([
  [
    'a blocking pop that times out',
    'unbroken',
    `async function request(redis, { number }) { await redis.blpop('q', 3); record('n', number); } ${UNIQUE}`,
  ],
  [
    'a worker that needs a minute',
    'unbroken',
    `const start = () => setTimeout(() => database.set('done', 1), 60000);
    async function finalCheck(history) { history.expect(await database.get('done'), 'not done'); }`,
  ],
  [
    'an error before a violation',
    'broken',
    `async function request(redis) { await redis.call('NOSUCH'); }
    function finalCheck(history) { history.expect(false, 'broken'); }`,
  ],
  [
    'a worker that never catches up',
    'unknown',
    "const start = () => setInterval(() => database.incr('n'), 2000); function finalCheck() {}",
  ],
])('a run with %s is %s', (_, outcome, source) => {
  const times = { fromUs: 0, settledUs: 0, untilUs: 5_000_000 };
  const plan = { setup: setupOf(source), inputs: [], awaitsRecords: false, ...times };
  expect(playTrial(engineApi, plan)).toMatchObject({ value: { outcome } });
});
