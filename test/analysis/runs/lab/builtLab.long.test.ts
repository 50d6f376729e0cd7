import { expect, test } from 'vitest';
import { recommendedRemedy } from '../../../../src/analysis/runs/headline/predictions.ts';
import { analyzeSingleFailures } from '../../../../src/analysis/runs/resilience/singleFailures.ts';
import { finish } from '../../../../src/analysis/runs/Sandbox.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { giveInput, hashWorld, summarize } from '../../../../src/simulator/engine/index.ts';
import type { ResilienceReport } from '../../../../src/model/protocol/ResilienceReport.ts';
import type { WorldInput } from '../../../../src/model/protocol/WorldInput.ts';
import { LAB_RECIPES } from '../../../../src/content/scenarios/labRecipes.ts';
import { diagnosisOf } from '../../../../tools/screen/diagnosisOf.ts';
import type { RecordedRun } from '../../../../tools/screen/evidence/RecordedRun.ts';
import { openPage } from '../../../../tools/screen/openPage.ts';
import '../../../support/withQuickJs.ts';
import { play } from './play.ts';
import { server, traffic, WALKS } from './walks.ts';
import { NO_WORKLOAD } from '../../../../src/model/protocol/RunSetup.ts';
import { terminalRuntime } from '../../../../src/simulator/engine/clients/terminalRuntime.ts';
import { failoversOf } from '../../../../src/model/protocol/failover/episodeSources.ts';
import { workspace } from '../../../support/workspace.ts';

const summaryOf = ({ world, events }: RecordedRun) => summarize(world, events);

function resilienceOf({ setup, inputs, nowUs }: RecordedRun): ResilienceReport | undefined {
  const reports: ResilienceReport[] = [];
  finish(analyzeSingleFailures(engineApi, { setup, inputs }, nowUs, (one) => reports.push(one)));
  return reports.at(-1);
}

test.each([
  ['replica', 'Oslo', [[0]]],
  ['sentinel', 'OK 3 usable Sentinels', []],
  ['cluster', 'All 16384 slots covered', []],
] as const)('the recipe "%s" can be checked, and serves traffic', (name, printed, weakPoints) => {
  const run = play([LAB_RECIPES[name], 20]);
  const entries = terminalRuntime().views(run.world)[0]?.entries ?? [];
  expect(entries.map((one) => (one.kind === 'output' ? one.text : '')).join('')).toContain(printed);
  expect(entries.filter(({ kind }) => kind === 'hint')).toEqual([]);

  const { risks = [], restarts } = resilienceOf(run) ?? {};
  expect(restarts).toBeUndefined();
  expect(risks).toHaveLength(run.world.processes.length);
  expect(risks.filter(({ unserved }) => unserved > 0).map(({ place }) => place.nodes)).toEqual(
    weakPoints,
  );

  const { clients, availability } = summaryOf(play([traffic(2), 3], run));
  expect(clients.okPerSecond).toBeGreaterThan(15);
  expect([clients.errors, availability.outages]).toEqual([0, []]);
});

test.each([
  ['no', 'failed'],
  ['yes', 'passed'],
])(
  'with appendonly %s, the restart of a service is %s, and does not hide its loss',
  (aof, verdict) => {
    const line = `apt install redis; echo appendonly ${aof} >> /etc/redis/redis.conf; service redis restart`;
    const run = play([line, 1, server(6380, '--replicaof 127.0.0.1 6379'), 8, traffic(2), 3]);

    const { risks = [], restarts } = resilienceOf(run) ?? {};

    expect(risks.filter(({ unserved }) => unserved > 0)).toMatchObject([{ place: { nodes: [0] } }]);
    expect(restarts?.results).toMatchObject([{ kind: 'crash', verdict }]);
  },
);

test('an empty lab can be checked and diagnosed', () => {
  expect(resilienceOf(play([1]))).toMatchObject({ isServed: false, isComplete: true });
  expect(diagnosisOf(play([1]))).toMatchObject({ cause: null, isComplete: true });
});

test('traffic that starts first finds a later server, its password, and then a cluster', () => {
  const run = play([traffic(2), 2, server(6400, '--requirepass pw'), 3]);
  expect(summaryOf(run).clients.okPerSecond).toBeGreaterThan(15);
  const { availability } = summaryOf(play([LAB_RECIPES.cluster, 10], run));
  expect(run.now.keyCount(1)).toBeGreaterThan(0);
  expect(availability.outages).toEqual([]);
});

test.each(['sentinel', 'cluster'] as const)('an application finds the recipe "%s"', (name) => {
  const source = 'async function request(redis, { number }) { await redis.set(`k${number}`, 1); }';
  const workload = { ...NO_WORKLOAD, application: { source, ratePerSecond: 5 } };
  const run = play([{ type: 'workload.set', workload }, 1, LAB_RECIPES[name], 15]);
  const { acked } = summaryOf(run).ledger;
  expect(summaryOf(play([4], run)).ledger.acked - acked).toBeGreaterThan(10);
});

test('the diagnosis blames a fault of the page, but not the lines or the traffic', () => {
  const kill = { type: 'node.kill', node: 0 } as const;
  const diagnosis = diagnosisOf(play([LAB_RECIPES.replica, 9, traffic(2), 1, kill, 3]));
  expect(diagnosis.cause?.chain).toMatchObject([{ inputs: [kill] }]);
});

test.each([
  [LAB_RECIPES.replica, 9, 'redis-cli shutdown', 3],
  [LAB_RECIPES.cluster, 12, { type: 'node.kill', node: 0 }, 'redis-cli -p 7001 shutdown', 9],
] as const)(
  'a fault from a terminal gets a remedy, and is named with the other faults (%#)',
  (...steps) => {
    const diagnosis = diagnosisOf(play(steps));
    const faults = steps
      .slice(2, -1)
      .map((step) => (typeof step === 'string' ? { text: step } : { inputs: [step] }));
    expect(diagnosis).toMatchObject({ symptom: { kind: 'unserved' }, cause: { named: faults } });
    expect(recommendedRemedy(diagnosis)).toBeTruthy();
  },
);

test.each([
  ['replica', 1],
  ['sentinel', 1],
  ['cluster', 3],
] as const)('an operation promotes a replica of the recipe "%s"', (name, node) => {
  const promote = { type: 'operation.start', operation: { kind: 'promote', node } } as const;
  const run = play([LAB_RECIPES[name].replaceAll('mymaster', 'shop'), 20, promote, 25]);
  expect(summaryOf(run).operations).toMatchObject([{ state: 'done' }]);
  expect([run.now.isMaster(node), run.now.replicasOf(node).length]).toEqual([true, 1]);
});

test.each<WorldInput>([
  {
    type: 'process.add',
    process: { kind: 'server', name: 'B', shard: 0, port: 1 },
    on: { node: 0 },
  },
  { type: 'node.restart', node: 0, files: 'kept', address: 'new' },
  { type: 'pod.delete', node: 0 },
  { type: 'operation.start', operation: { kind: 'remove', nodes: [0] } },
])('a lab refuses $type', (input) => {
  const { world } = play([server(6379), 1]);
  expect(giveInput(world, input)).toMatchObject({ error: { code: 'input.notInLab' } });
});

test('observing a lab does not change it @costly', () => {
  const steps = WALKS['sentinel'] ?? [];
  const observed = play([]);
  for (const step of steps) openPage(workspace.session, play([step], observed), 0);
  expect(hashWorld(observed.world)).toBe(hashWorld(play(steps).world));
});

test('a failover has the node timeout of the servers, also when none of them is running', () => {
  const failovers = failoversOf(
    summaryOf(play([LAB_RECIPES.cluster, 12, 'pkill -9 redis-server', 2])),
  );
  expect(failovers).toMatchObject(Array.from({ length: 3 }, () => ({ nodeTimeoutMs: 5_000 })));
});
