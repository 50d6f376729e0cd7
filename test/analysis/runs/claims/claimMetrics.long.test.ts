/** Checks the metrics that the goals of challenges use, in simulated runs. */
import { expect, test } from 'vitest';
import { CLAIM_METRICS } from '../../../../src/analysis/runs/claims/claimMetrics.ts';
import { SECOND_US } from '../../../../src/model/base/timeUnits.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { NodeDirectory } from '../../../../src/model/formats/faults/NodeDirectory.ts';
import { readScript } from '../../../../src/model/formats/faults/readFaults.ts';
import type { LessonWorld } from '../../../../src/model/formats/lessons/Lesson.ts';
import { setupOf } from '../../../../src/model/formats/lessons/setupOf.ts';
import type { ClaimMetricName } from '../../../../src/model/protocol/claims/metricNames.ts';
import { HostBench } from '../../../support/hostBench.ts';

const OPENS_S = 15;
const ENDS_S = 25;
const NAMES = [
  'unavailableShards',
  'unnecessaryFailovers',
  'replicasInSync',
  'mastersWithoutFailover',
  'unsafeStates',
] as const;
const REJECT_WRITES = '16 A/1> CONFIG SET maxmemory 1 replica-ignore-maxmemory no';

/** Runs a deployment, by default a cluster of three masters with one replica each, and returns a reader of its metrics. */
function metricsAfter(
  lines: readonly string[],
  world: LessonWorld = {},
): (name: ClaimMetricName) => number | null {
  const setup = setupOf({ name: 'metrics', world: { ...world, workload: { ratePerSecond: 30 } } });
  const answer = new HostBench(engineApi).ask('run.facts', {
    setup,
    inputs: readScript(lines, new NodeDirectory(setup)),
    atUs: ENDS_S * SECOND_US,
    sinceUs: OPENS_S * SECOND_US,
  });
  if (!answer.ok) throw new Error(answer.error.text);
  return (name) => CLAIM_METRICS[name].read(answer.value);
}

test.each([
  [[], {}],
  [['16 kill A/1'], { replicasInSync: 2, mastersWithoutFailover: 1 }],
  [['16 pause A/1'], { replicasInSync: 2, mastersWithoutFailover: 1 }],
  [['16 cut A from A/1'], { replicasInSync: 2 }],
  [['16 delay replication to A/1 by 5 s'], { replicasInSync: 2 }],
  [['16 kill A'], { replicasInSync: 2, mastersWithoutFailover: 1 }],
  [['16 pause A'], { replicasInSync: 2, mastersWithoutFailover: 1, unnecessaryFailovers: 1 }],
  [
    ['16 isolate A'],
    { replicasInSync: 2, mastersWithoutFailover: 2, unnecessaryFailovers: 1, unsafeStates: 1 },
  ],
  [['16 A/1> CLUSTER FAILOVER'], {}],
  [[REJECT_WRITES], { replicasInSync: 2, unsafeStates: 1 }],
  [[REJECT_WRITES, '18 kill A/1', '19 restart A/1'], {}],
  [['6 pause A for 6 s'], {}],
  [['16 kill A, A/1'], { unavailableShards: 3, replicasInSync: 2, mastersWithoutFailover: 2 }],
])('the metrics after %j differ from those of a healthy cluster by %j', (lines, changes) => {
  const read = metricsAfter(lines);
  const healthy = {
    unavailableShards: 0,
    unnecessaryFailovers: 0,
    replicasInSync: 3,
    mastersWithoutFailover: 0,
    unsafeStates: 0,
  };
  expect(Object.fromEntries(NAMES.map((name) => [name, read(name)]))).toEqual({
    ...healthy,
    ...changes,
  });
});

test.each([
  ['a chain', ['16 A/2> REPLICAOF 10.0.0.2 7001'], 2],
  ['a chain without a master', ['16 A/2> REPLICAOF 10.0.0.2 7001', '20 kill A'], 0],
  ['a cycle', ['16 A> REPLICAOF 10.0.0.2 7001'], 0],
])('replicas are in sync only with a master, in %s', (_, lines, online) => {
  expect(metricsAfter(lines, { kind: 'replication', replicas: 2 })('replicasInSync')).toBe(online);
});

test('the writes that the only replica has rejected are unreplicated', () => {
  const world = { kind: 'replication', replicas: 1 } as const;
  const lines = [REJECT_WRITES, '18 A/1> CONFIG SET maxmemory 0'];
  const takeOver = ['24.9 kill A', '24.95 A/1> REPLICAOF NO ONE'];
  const lost = metricsAfter([...lines, ...takeOver], world)('lostWrites');

  expect(lost).toBeGreaterThan(0);
  expect(metricsAfter(lines, world)('unreplicatedWrites')).toBe(lost);
  expect(metricsAfter(lines, { ...world, replicas: 2 })('unreplicatedWrites')).toBe(0);
});

test('evicted keys are not lost writes, and stay counted after their node has restarted', () => {
  const evict = ['16 A> CONFIG SET maxmemory 1 maxmemory-policy allkeys-random'];
  const read = metricsAfter([...evict, '17 A> CONFIG RESETSTAT', '18 kill A', '22 restart A']);

  expect(read('evictedKeys')).toBeGreaterThan(0);
  expect(read('evictedKeys')).toBe(metricsAfter(evict)('evictedKeys'));
  expect(metricsAfter(evict)('lostWrites')).toBe(0);
  expect(metricsAfter([])('evictedKeys')).toBe(0);
});

test.each([
  ['an outage that ended before the lesson opened', ['6 pause A for 1 s'], 0],
  ['the longest of two outages', ['16 pause A for 0.5 s', '20 pause B for 1 s'], 1],
  ['an outage that began before the lesson opened and continues', ['10 kill A, A/1'], 15],
])('the longest outage with %s', (_, lines, seconds) => {
  const read = metricsAfter(lines);
  expect(read('longestOutageS')).toBeCloseTo(seconds, 1);
});
