import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listCommonFailures } from '../../../../src/analysis/runs/experiments/commonFailures.ts';
import {
  costOf,
  planFailure,
  withTestTraffic,
} from '../../../../src/analysis/runs/experiments/failureCost.ts';
import { measureRuns } from '../../../../src/analysis/runs/experiments/measureRuns.ts';
import { must } from '../../../../src/model/base/assert.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { unwrapOrThrow } from '../../../../src/model/formats/InputError.ts';
import { readSettings } from '../../../../src/model/formats/settings/readSettings.ts';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import { expandSetup } from '../../../../src/model/formats/setup/expandSetup.ts';
import type { RunPosition } from '../../../../src/model/protocol/RunPosition.ts';
import { checkText } from '../../../support/checkGiven.ts';

function runWith(settings: string): RunPosition {
  return { setup: readSettings(expandSetup(DEFAULT_SETUP), settings).setup, inputs: [], atUs: 0 };
}

function defaultsOf(run: RunPosition): string {
  return listCommonFailures(run)
    .flatMap(({ id, isDefault }) => (isDefault ? id : []))
    .join(' ');
}

async function costIn(run: RunPosition, id: string) {
  const failure = must(
    listCommonFailures(run).find((one) => one.id === id),
    'the failure is offered',
  );
  const many = unwrapOrThrow(planFailure(run, failure)).withSeeds(2);
  await many.play({ count: 1, measure: async (plan) => measureRuns(engineApi, plan) }, () => {});
  return must(costOf(many), 'a run has finished');
}

async function twinOf(text: string, name: string): Promise<RunPosition> {
  return must((await checkText(text, name)).twins[0]?.run, 'the text has a twin');
}

const sample = (name: string) =>
  twinOf(readFileSync(`test/node/cli/deployments/${name}`, 'utf8'), name);

test.each([
  ['', 'kill hang partition replica machine'],
  ['sites 2', 'kill hang partition replica machine site1 site2'],
  ['mode sentinel', 'kill hang partition replica sentinel machine'],
  ['mode replication; replicas 0', 'kill hang onlyMachine'],
  ['supervisor systemd', 'killForGood crash hang partition replica machine'],
])('a deployment with "%s" is tested with %s', (settings, ids) => {
  expect(defaultsOf(runWith(settings))).toBe(ids);
});

test('every offered failure can be planned', () => {
  const run = runWith('mode sentinel; sites 3; supervisor kubernetes');
  const failures = listCommonFailures(run);

  expect(failures.length).toBeGreaterThan(12);
  expect(failures.filter((one) => !planFailure(run, one).ok)).toEqual([]);
});

const COMPOSE = `services:
  store: { image: 'redis:7.0' }
  copy: { image: 'redis:7.0', command: --replicaof store 6379 }
  sentinel:
    image: 'bitnami/redis-sentinel:7.0'
    deploy: { replicas: 3 }
    environment: [REDIS_MASTER_HOST=store, REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS=2000]
`;

test('containers on one machine are not partitioned, and slow lookups prevent their failover @costly', async () => {
  const run = await twinOf(COMPOSE, 'compose.yml');

  expect(defaultsOf(run)).toBe('kill hang replica sentinel onlyMachine slowLookups');
  expect((await costIn(run, 'kill')).outageS).toBeLessThan(5);
  expect(await costIn(run, 'slowLookups')).toMatchObject({ outageS: Infinity, problem: null });
});

test('a master without persistence fails over if it stays down, and loses its writes if it restarts @costly', async () => {
  const run = await sample('restart-empty-bitnami.yaml');
  const down = await costIn(run, 'killForGood');
  const restarted = await costIn(run, 'crash');

  expect(down).toMatchObject({ unrecovered: [], worst: { lost: 0 } });
  expect(down.outageS).toBeGreaterThan(29);
  expect(restarted.outageS).toBeLessThan(5);
  expect(restarted.worst.lost).toBeGreaterThan(100);
});

test('no restart is offered if an operator carries it out @costly', async () => {
  const run = await sample('opstree-cluster-no-volume.yaml');

  expect(
    listCommonFailures(run)
      .map(({ id }) => id)
      .join(' '),
  ).toBe('killForGood hang partition replica machine together');
});

test('the nodes that a pasted cluster lists as failed are down in every run @costly', async () => {
  const line = (letter: string, at: number, flags: string, slots: string): string =>
    `${letter.repeat(40)} 10.1.0.${at}:6379@16379 ${flags} - 0 0 ${at} connected ${slots}`;
  const nodes = [
    line('a', 1, 'master,fail', '0-8000'),
    line('b', 2, 'myself,master', '8001-16383'),
  ];
  const run = await twinOf(nodes.join('\n'), 'nodes.txt');

  expect(listCommonFailures(run)[0]?.faults).toEqual(['0 kill B']);
  expect((await costIn(run, 'hang')).outageS).toBe(Infinity);
});

test.each(['reads 100', 'traffic even; rate 17000'])(
  'a run with "%s" is tested with the usual writes',
  (settings) => {
    const { workload } = withTestTraffic(runWith(settings).setup);

    expect(workload).toMatchObject({ clients: 8, ratePerSecond: 300, readPercent: 50 });
    expect(workload.traffic).toBeUndefined();
  },
);

test('a cluster node without slots is not the master whose failure is tested', () => {
  const { setup, ...rest } = runWith('');
  const [first] = setup.processes;
  const idle = {
    ...must(first, 'a node'),
    name: 'D',
    shard: 3,
    files: { nodesConf: { epoch: 9 } },
  };
  const grown = { ...setup, shards: 4, processes: [...setup.processes, idle] };

  expect(listCommonFailures({ ...rest, setup: grown })[0]?.faults).toEqual(['0 kill A']);
});

test('the only site that has nodes can fail, but cannot be partitioned from another', () => {
  const { setup, ...rest } = runWith('');
  const sites = { ofHost: setup.hosts.map(() => 0), latencyUs: 0 };
  const run = { ...rest, setup: { ...setup, network: { ...setup.network, sites } } };
  const ofSites = listCommonFailures(run).filter(({ kind }) => kind === 'site' || kind === 'stall');

  expect(ofSites).toMatchObject([{ id: 'site1', isDefault: false }]);
  expect(ofSites.filter((one) => !planFailure(run, one).ok)).toEqual([]);
});
