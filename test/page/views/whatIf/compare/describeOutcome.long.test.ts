import { beforeAll, expect, test } from 'vitest';
import { translatorFor } from '../../../../../src/text/i18n/translate.ts';
import type { RunPair } from '../../../../../src/model/protocol/RunPair.ts';
import { NO_WORKLOAD } from '../../../../../src/model/protocol/RunSetup.ts';
import { describeOutcome } from '../../../../../src/page/views/whatIf/compare/describeOutcome.ts';
import {
  describeBasis,
  describeNoQuestion,
  describeRejections,
  describeSetting,
  pairDifferences,
} from '../../../../../src/page/views/whatIf/compare/describePair.ts';
import { outcomeRows } from '../../../../../src/page/views/whatIf/compare/outcomeRows.ts';
import { checkPair } from '../../../../support/pairs/checkPair.ts';
import { pairOf, runOf, sidesOf } from '../../../../support/pairs/pairBench.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { sampleOf } from '../../../../support/sampleOf.ts';

beforeAll(startWords);
const t = translatorFor('en');
const LIGHT = 'rate 60';
const KILL = runOf(['5 kill A'], LIGHT);

async function headlineOf(pair: RunPair): Promise<string> {
  return describeOutcome(t, await sidesOf(pair));
}

test.each(sampleOf([1, 2, 3], 1))(
  'random pair %i has the figures of its runs opened alone',
  async (seed) => {
    await expect(checkPair(seed)).resolves.toHaveLength(2);
  },
);

test.each([
  [
    ['5 kill A'],
    '',
    'server valkey-9.1',
    /^With Valkey 9.1, the replica does not wait .* the longest outage is \S+\sm?s shorter\.$/,
  ],
  [
    ['5 cut A from all', '15 heal'],
    '',
    'cluster-node-timeout 5000',
    /\d+ more acknowledged writes are lost/,
  ],
  [['5 pause A', '10 resume A'], '', 'cluster-node-timeout 15000', /there is no failover/],
  [['5 kill A'], '', 'min-replicas-to-write 2', /requests are still failing after/],
  [['5 kill A'], 'mode replication', 'appendonly yes', /requests are still failing in both runs/],
  [['5 kill A'], '', 'replicas 0', /^Without replicas, there is no failover/],
  [
    ['15 kill A'],
    'mode sentinel',
    'down-after-milliseconds 9000',
    /^With down-after-milliseconds 9000, the longest outage is \S+\ss longer/,
  ],
  [['5 kill A', '6 lose next ping from B to C'], '', 'server valkey-9.1', /^In run 2, /],
  [['5 kill A'], '', 'server valkey-9.1; replicas 2', /^In run 2, /],
])('the headline for %j with "%s" and "%s"', async (faults, given, setting, headline) => {
  expect(await headlineOf(pairOf(runOf(faults, `${LIGHT}; ${given}`), setting))).toMatch(headline);
});

test('an outage or a failover that never ends has no length and no change', async () => {
  const rows = outcomeRows(t, await sidesOf(pairOf(KILL, 'replicas 0')));
  const cells = rows.map(({ title, values, change }) => [title, values[1], change]);
  expect(cells).toContainEqual(['Longest outage', 'ongoing', '–']);
  expect(cells).toContainEqual(['Failover time', 'no failover', '–']);
});

test('without clients, the headline compares the outage and makes no claim about writes', async () => {
  const run = { ...KILL, setup: { ...KILL.setup, workload: NO_WORKLOAD } };
  expect(await headlineOf(pairOf(run, 'cluster-node-timeout 5000'))).toMatch(
    /, the longest outage is \S+\ss longer\.$/,
  );
});

test('a command that only one server accepts is reported', async () => {
  const sides = await sidesOf(
    pairOf(runOf(['5 A> CLUSTER MYSHARDID'], LIGHT), 'server valkey-9.1'),
  );
  expect(describeRejections(t, sides, 0)).toContain('CLUSTER MYSHARDID');
  expect(describeRejections(t, sides, 1)).toBeNull();
  expect(describeOutcome(t, sides)).toMatch(/^In run 2/);
});

test('a message fault that matches in only one run is reported', async () => {
  const run = runOf(['5 pause A', '5 lose next vote from B to A/1', '11 resume A'], LIGHT);
  const sides = await sidesOf(pairOf(run, 'cluster-node-timeout 15000'));

  expect(describeRejections(t, sides, 0)).toBeNull();
  expect(describeRejections(t, sides, 1)).toMatch(/lose next vote .*no message matched/);
  expect(describeOutcome(t, sides)).toMatch(/^In run 2/);
});

test('runs are measured until after a delayed message is released', async () => {
  const run = runOf(['5 delay next ping from A to B by 20 s'], LIGHT);
  const [{ summary }] = await sidesOf([run, run]);

  expect(summary.nowUs).toBeGreaterThan(28_000_000);
});

test('a large cluster is refused with the limit', async () => {
  const run = runOf([], 'masters 31');
  await expect(sidesOf([run, run])).rejects.toThrow('limited to 60 nodes, but this run has 62');
});

test('passwords are not printed', () => {
  const run = runOf(['5 A> AUTH hunter2', '6 A> ECHO hunter2'], 'mode sentinel');
  const pair = pairOf(run, 'requirepass hunter2; auth-pass hunter2; user app on >hunter2');
  const settings = pairDifferences(pair).map(({ name, values }) =>
    describeSetting(t, name, values[1]),
  );
  expect(settings).toHaveLength(3);
  expect([...settings, describeBasis(t, pair)].join()).not.toContain('hunter2');
});

test('a comparison that Many runs cannot repeat is explained by its cause', () => {
  const input = { type: 'workload.set', workload: NO_WORKLOAD } as const;
  const changed = { ...KILL, inputs: [...KILL.inputs, { atUs: 6_000_000, input }] };
  expect(describeNoQuestion(t, [KILL, runOf([], LIGHT)])).toContain('run 2 has no fault');
  expect(describeNoQuestion(t, [changed, KILL])).toContain('00:06.000 in run 1 (workload');
  expect(describeNoQuestion(t, [KILL, runOf(['6 kill A'], LIGHT)])).toContain('only in when');
});

test.each([1, 2, 3])(
  'with seed %i, the finding about Valkey is its election rule',
  async (seed) => {
    const run = runOf(['5 kill A'], LIGHT, seed);

    expect(await headlineOf(pairOf(run, 'server valkey-9.1'))).toMatch(
      /^With Valkey 9\.1, the replica does not wait 500–999\sms before its election\. With this seed, the longest outage is (about the same|\S+\sm?s (shorter|longer))/,
    );
  },
);

test('a change of the outage that another seed could also produce is not presented as a finding @costly', async () => {
  const texts = await Promise.all(
    [1, 2, 3].map((seed) => headlineOf(pairOf(runOf(['5 kill A'], LIGHT, seed), 'replicas 2'))),
  );

  for (const text of texts)
    expect(text).toMatch(/is unchanged|is about the same|\(within the variation between seeds\)/);
});
