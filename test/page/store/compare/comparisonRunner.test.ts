import { afterEach, expect, test } from 'vitest';
import { expandSetup } from '../../../../src/model/formats/setup/expandSetup.ts';
import type { Requests } from '../../../../src/model/protocol/messages.ts';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import { SENTINEL_SETUP } from '../../../../src/model/formats/setup/sentinelSetup.ts';
import { openRun } from '../../../../src/page/store/actions.ts';
import {
  compareWith,
  comparisonStore,
  comparedOutcome,
  runAgain,
} from '../../../../src/page/store/compare/comparisonRunner.ts';
import { sentinelOptions } from '../../../../src/analysis/runs/headline/sentinelOptions.ts';
import { FakeHost } from '../../../support/fakeHost.ts';
import { emptySummary } from '../../../support/emptySummary.ts';
import { recordedPhases } from '../../../support/traceFixtures.ts';
import { episodesOf } from '../../../support/episodesOf.ts';
import { replaceWorkspace, workspace } from '../../../support/workspace.ts';
import { connectHost } from '../../../../src/page/store/session/connectHost.ts';

test('the outcome of a run is its writes and its longest outage; one that goes on has no end yet', () => {
  const won = recordedPhases();
  const { shard, faultAtUs, writeOkAtUs } = won;
  const open = recordedPhases({ shard: 2, writeOkAtUs: -1 });
  const outages = [
    { shard, fromUs: faultAtUs, toUs: writeOkAtUs, isOver: true, phases: [] },
    { shard: 2, fromUs: faultAtUs, toUs: 60e6, isOver: false, phases: [] },
  ];
  const availability = { ...emptySummary.availability, outages };
  const summary = { ...emptySummary, nowUs: 60e6, episodes: episodesOf([won, open]), availability };

  expect(comparedOutcome(summary)).toEqual({
    acked: 0,
    lost: 0,
    atRisk: 0,
    refused: 0,
    longest: { failover: won, outageUs: 3_390_000 },
    verdicts: {},
  });
});

afterEach(replaceWorkspace);

test('every alternative is the baseline with its own changes, also while another one is open', async () => {
  const host = new FakeHost();
  const ready = connectHost(workspace, host);
  host.start();
  host.terminate();
  await ready;
  await openRun(workspace, DEFAULT_SETUP);
  const tried = async (): Promise<readonly unknown[]> => {
    // Replies arrive in microtasks.
    for (let turn = 0; turn < 50; turn++) await Promise.resolve();
    const asked = host.asked.filter(({ name }) => name === 'run.try');
    return asked.map(({ payload }) => {
      const { config, workload } = (payload as Requests['run.try'][0]).setup;
      return [config['hz'], config['cluster-node-timeout'], workload.waitMs];
    });
  };

  compareWith(workspace, { config: { hz: '20' } });
  compareWith(workspace, { workload: { waitMs: 9 } });
  expect(await tried()).toEqual([
    [undefined, '2000', undefined],
    ['20', '2000', undefined],
    [undefined, '2000', 9],
  ]);

  await runAgain(workspace, { ...DEFAULT_SETUP, config: { ...DEFAULT_SETUP.config, hz: '50' } });
  compareWith(workspace, { config: { 'cluster-node-timeout': '1000' } });
  expect((await tried()).slice(3)).toEqual([
    ['50', '2000', undefined],
    [undefined, '1000', undefined],
  ]);
});

test('what-if results from before a new input are not reused afterwards', async () => {
  const host = new FakeHost();
  const ready = connectHost(workspace, host);
  host.start();
  host.terminate();
  await ready;
  await openRun(workspace, DEFAULT_SETUP);
  const inputs = [{ atUs: 5, input: { type: 'node.kill' as const, node: 0 } }];
  const tried = () => host.asked.filter(({ name }) => name === 'run.try');
  const outcomes = () =>
    comparisonStore.get(workspace).comparison?.tried.map(({ outcome }) => outcome !== null);

  // Use a new run generation number, so that the next test's run starts without a what-if
  // comparison.
  workspace.session.setState({ visitId: '8' });
  compareWith(workspace, { config: { hz: '20' } });
  workspace.session.setState({
    branches: [{ id: 0, parent: -1, forkedAtUs: 0, headUs: 9, inputs }],
  });
  compareWith(workspace, { config: { hz: '20' } });
  // The second run is requested only after the first has been answered.
  while (tried().length < 3) await Promise.resolve();
  expect(outcomes()).toEqual([false, false]);
  for (let turn = 0; turn < 50; turn++) await Promise.resolve();
  expect(outcomes()).toEqual([true, true]);
});

test('clients that were changed on the way are changed in the alternatives, too', async () => {
  const host = new FakeHost();
  const ready = connectHost(workspace, host);
  host.start();
  host.terminate();
  await ready;
  await openRun(workspace, DEFAULT_SETUP);
  const workload = { ...DEFAULT_SETUP.workload, clients: 3 };
  const inputs = [{ atUs: 5, input: { type: 'workload.set' as const, workload } }];
  workspace.session.setState({
    branches: [{ id: 0, parent: -1, forkedAtUs: 0, headUs: 9, inputs }],
  });

  compareWith(workspace, { workload: { waitMs: 9 } });
  for (let turn = 0; turn < 50; turn++) await Promise.resolve();

  const { payload } = host.asked.findLast(({ name }) => name === 'run.try') ?? {};
  expect((payload as Requests['run.try'][0]).inputs).toEqual([
    { atUs: 5, input: { type: 'workload.set', workload: { ...workload, waitMs: 9 } } },
  ]);
});

test('workload options that were turned off are also removed from mid-run workload changes', async () => {
  const host = new FakeHost();
  const ready = connectHost(workspace, host);
  host.start();
  host.terminate();
  await ready;
  const { workload } = DEFAULT_SETUP;
  await openRun(workspace, {
    ...DEFAULT_SETUP,
    workload: { ...workload, waitMs: 9, library: 'ioredis' },
  });
  const set = { ...workload, clients: 3, waitMs: 9, library: 'ioredis' as const };
  const inputs = [{ atUs: 5, input: { type: 'workload.set' as const, workload: set } }];
  // Use a new run generation number, so that another test's what-if comparison does not apply to
  // this run.
  workspace.session.setState({
    visitId: '9',
    branches: [{ id: 0, parent: -1, forkedAtUs: 0, headUs: 9, inputs }],
  });

  compareWith(workspace, { config: { hz: '20' } });
  await runAgain(workspace, DEFAULT_SETUP);
  for (let turn = 0; turn < 50; turn++) await Promise.resolve();

  const { payload } = host.asked.findLast(({ name }) => name === 'run.try') ?? {};
  expect((payload as Requests['run.try'][0]).inputs).toStrictEqual([
    { atUs: 5, input: { type: 'workload.set', workload: { ...workload, clients: 3 } } },
  ]);
});

test('an alternative can reconfigure the Sentinels and make clients use them', async () => {
  const host = new FakeHost();
  const ready = connectHost(workspace, host);
  host.start();
  host.terminate();
  await ready;
  const workload = { ...SENTINEL_SETUP.workload, fixedAddress: true } as const;
  await openRun(workspace, expandSetup({ ...SENTINEL_SETUP, workload }));
  const config = { 'sentinel monitor mymaster': '10.0.0.1 7000 2' };
  const process = { kind: 'sentinel', name: 'S4', shard: -1, port: 7_006, config } as const;
  const join = {
    atUs: 5,
    input: { type: 'process.add', process, on: { ip: '10.0.0.7' } },
  } as const;
  const branch = { id: 0, parent: -1, forkedAtUs: 0, headUs: 9, inputs: [join] };
  workspace.session.setState({ branches: [branch] });

  compareWith(workspace, { sentinels: { quorum: 3, 'parallel-syncs': 2 }, asksSentinels: true });
  for (let turn = 0; turn < 50; turn++) await Promise.resolve();

  const { payload } = host.asked.findLast(({ name }) => name === 'run.try') ?? {};
  const { inputs, setup } = payload as Requests['run.try'][0];
  // A Sentinel that was added during the run gets the same setting.
  expect(inputs).toMatchObject([
    { input: { process: { config: { 'sentinel monitor mymaster': '10.0.0.1 7000 3' } } } },
  ]);
  expect(sentinelOptions(setup)).toEqual({
    quorum: 3,
    'down-after-milliseconds': 2_000,
    'parallel-syncs': 2,
  });
  expect(setup.workload).toEqual(SENTINEL_SETUP.workload);
});
