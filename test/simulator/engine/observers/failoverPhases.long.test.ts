import { describe, expect, test } from 'vitest';
import type {
  ClusterFailover,
  FailoverWait,
} from '../../../../src/model/protocol/failover/Failover.ts';
import { ObservedRun } from '../../../support/observedRun.ts';
import { GUARDED } from '../../../support/sentinelSetup.ts';
import { dueUs } from '../../../../src/model/protocol/failover/Race.ts';

test.each([
  ['in a cluster', {}],
  ['watched by Sentinels', GUARDED],
])("a master's failure starts at its SHUTDOWN command, %s", (_, options) => {
  const run = new ObservedRun(options).to(12_000).type(0, 'SHUTDOWN NOSAVE').to(20_000);
  const [failover] = run.summary.failovers;

  expect(failover).toMatchObject({ master: 0, outcome: 'won', faultKind: 'node.exited' });
  expect(failover?.faultAtUs).toBeLessThan(12_300_000);
});

describe('a failover that succeeds', () => {
  const run = new ObservedRun().to(4_000).kill(0).to(15_000);
  const { failover } = run;

  test('has its phases in order, in the bounds of the configuration', () => {
    const { faultAtUs, firstPfailAtUs, failAtUs, scheduledAtUs, startedAtUs } = failover;
    const { wonAtUs, spreadAtUs } = failover;
    const moments = [faultAtUs, firstPfailAtUs, failAtUs, scheduledAtUs, startedAtUs, wonAtUs];

    expect(failover).toMatchObject({ master: 0, winner: 3, outcome: 'won', rank: 0 });
    expect(failover).toMatchObject({ faultKind: 'fault.kill', faultAtUs: 4_000_000 });
    expect([...moments, spreadAtUs]).toEqual([...moments, spreadAtUs].toSorted((a, b) => a - b));
    expect(firstPfailAtUs - faultAtUs).toBeGreaterThan(1_900_000);
    expect(failAtUs - faultAtUs).toBeLessThan(4_100_000);
    expect(startedAtUs - scheduledAtUs).toBeGreaterThanOrEqual(failover.delayMs * 1_000);
    expect(failover.delayMs).toBeGreaterThanOrEqual(500);
    expect(failover.delayMs).toBeLessThan(1_000);
  });

  test('counts reports and votes and names the epoch', () => {
    expect(failover.reports).toBeGreaterThanOrEqual(failover.reportsNeeded);
    expect(failover).toMatchObject({
      reportsNeeded: 2,
      votingMasters: 3,
      votesNeeded: 2,
      waitingFor: null,
    });
    expect(failover.votes).toBeGreaterThanOrEqual(2);
    expect(failover.epoch).toBe(7);
  });

  test('ends with the first write that succeeds again', () => {
    expect(failover.writeOkAtUs).toBeGreaterThan(failover.wonAtUs);
    expect(failover.writeOkAtUs - failover.wonAtUs).toBeLessThan(2_000_000);
  });

  test('has a chain of causes from the fault to the end', () => {
    const kinds = failover.chain.map((seq) => run.sink.events[seq]?.kind);

    expect(kinds[0]).toBe('fault.kill');
    for (const kind of [
      'node.pfail',
      'node.fail',
      'failover.scheduled',
      'failover.started',
    ] as const)
      expect(kinds).toContain(kind);
    expect(kinds.indexOf('failover.won')).toBeGreaterThan(kinds.indexOf('failover.voted'));
    expect(failover.chain).toEqual(failover.chain.toSorted((a, b) => a - b));
  });
});

test('a running failover reports each thing that it waits for in turn', () => {
  const run = new ObservedRun().to(4_000).kill(0);
  const seen: FailoverWait['kind'][] = [];
  run.until(({ failovers }) => {
    const kind = failovers[0]?.waitingFor?.kind;
    if (kind !== undefined && seen.at(-1) !== kind) seen.push(kind);
    return failovers[0]?.outcome === 'won';
  }, 8_000);

  expect(seen.filter((kind) => kind !== 'votes')).toEqual([
    'pfail',
    'agreement',
    'schedule',
    'delay',
  ]);
});

test('each wait reports the earliest time at which it can end', () => {
  const run = new ObservedRun().to(4_000).kill(0);
  run.until(({ failovers }) => (failovers[0]?.waitingFor?.untilUs ?? -1) > 0, 3_000);
  const { waitingFor } = run.failover;
  run.until(({ failovers }) => (failovers[0]?.firstPfailAtUs ?? -1) > 0, 5_000);

  expect(waitingFor).toMatchObject({ kind: 'pfail' });
  expect(run.failover.firstPfailAtUs).toBeGreaterThanOrEqual(waitingFor?.untilUs ?? Infinity);
  expect(run.failover.firstPfailAtUs - (waitingFor?.untilUs ?? 0)).toBeLessThan(210_000);
});

describe('a failover that cannot happen names its blocker', () => {
  test('there is no replica to promote', () => {
    const run = new ObservedRun({ topology: { replicasPerMaster: 0 } })
      .to(4_000)
      .kill(0)
      .to(12_000);

    expect(run.failover).toMatchObject({
      outcome: 'noFailover',
      winner: -1,
      waitingFor: { kind: 'noReplica' },
    });
  });

  test('one of two masters is not a majority', () => {
    const run = new ObservedRun({ topology: { masters: 2 } }).to(4_000).kill(0).to(12_000);

    expect(run.failover).toMatchObject({
      outcome: 'noFailover',
      failAtUs: -1,
      waitingFor: { kind: 'noMajority', have: 1, need: 2 },
    });
  });

  test('the replica has no-failover set', () => {
    const config = { 'cluster-replica-no-failover': 'yes' };
    const run = new ObservedRun({ config }).to(4_000).kill(0).to(12_000);

    expect(run.failover).toMatchObject({
      outcome: 'running',
      waitingFor: { kind: 'blocked', block: 'noReplicaFailover' },
    });
  });

  test('the replica was partitioned for too long', () => {
    const config = { 'cluster-replica-validity-factor': '1', 'repl-timeout': '2' };
    const run = new ObservedRun({ config }).to(4_000);
    run.give({ type: 'link.slow', from: [0], to: [3], addedUs: 60_000_000 });
    run.to(30_000).kill(0).to(40_000);

    expect(run.failover).toMatchObject({ waitingFor: { kind: 'blocked', block: 'dataTooOld' } });
  });

  test('the replica missed the FAIL message and must detect the failure itself', () => {
    const run = new ObservedRun().to(4_000).kill(0).kill(3).to(10_000);
    run.give({ type: 'node.restart', node: 3, files: 'kept' }).to(11_000);

    const waitingFor = { kind: 'blocked', block: 'masterNotFail', candidate: 3 };
    expect(run.failover).toMatchObject({ waitingFor });
  });

  test('the voters are on the other side', () => {
    const run = new ObservedRun().to(4_000);
    run.give({ type: 'link.cut', from: [3], to: [1, 2], ways: 'both', clients: false });
    run.kill(0).to(12_000);

    const waitingFor = { kind: 'apart', have: 0, need: 2, candidate: 3 };
    expect(run.failover).toMatchObject({ outcome: 'noFailover', waitingFor });
    run.give({ type: 'link.heal', fault: 'all' }).to(20_000);
    expect(run.failover).toMatchObject({ outcome: 'won', winner: 3 });
  });

  test('the missing vote is no obstacle if another failover is about to restore it', () => {
    const run = new ObservedRun({ topology: { masters: 5, replicasPerMaster: 1 } }).to(4_000);
    // A/1 reaches only C and D. B/1 also reaches E, and gives the third vote once it is elected.
    run.give({ type: 'link.cut', from: [5], to: [4], ways: 'both', clients: false });
    run.kill(0).kill(1).to(4_500);
    const failoverOfA = () => run.summary.failovers.find(({ master }) => master === 0);

    expect(failoverOfA()).toMatchObject({ outcome: 'running', waitingFor: { kind: 'pfail' } });
    run.to(20_000);
    expect(failoverOfA()).toMatchObject({ outcome: 'won', winner: 5 });
  });

  test('the only replica was partitioned together with its master', () => {
    const run = new ObservedRun().to(4_000);
    run.give({ type: 'link.cut', from: [0, 3], to: [1, 2, 4, 5], ways: 'both', clients: false });

    expect(run.to(10_000).failover).toMatchObject({ master: 0, waitingFor: { kind: 'apart' } });
  });

  test('no node is left to detect the failure', () => {
    const run = new ObservedRun({ topology: { masters: 1, replicasPerMaster: 0 } })
      .to(4_000)
      .kill(0);

    expect(run.to(9_000).failover).toMatchObject({
      outcome: 'noFailover',
      waitingFor: { kind: 'alone' },
    });
  });
});

test('a report counts for nothing at a node that does not suspect the master itself', () => {
  const run = new ObservedRun().to(4_000).kill(0).kill(1).to(8_000);
  run.give({ type: 'node.restart', node: 1, files: 'kept' }).to(9_000);

  const first = run.summary.failovers.find(({ master }) => master === 0);
  expect(first).toMatchObject({ waitingFor: { kind: 'agreement', have: 1, need: 2 } });
});

test('a master that comes back in time is said to have returned', () => {
  const run = new ObservedRun().to(4_000).give({ type: 'node.pause', node: 1 });
  run.until(({ failovers }) => (failovers[0]?.firstPfailAtUs ?? -1) > 0, 4_000);
  run.give({ type: 'node.resume', node: 1 }).to(10_000);

  expect(run.failover).toMatchObject({
    master: 1,
    outcome: 'returned',
    winner: -1,
    waitingFor: null,
  });
});

test('clients that the failed master still serves occasionally count as waiting for the new master', () => {
  const config = { 'min-replicas-to-write': '1', 'min-replicas-max-lag': '1' };
  const run = new ObservedRun({ config }).to(8_000);
  run.give({ type: 'link.cut', from: [0], to: [1, 2, 3, 4, 5], ways: 'both', clients: false });
  run.until(({ failovers }) => failovers[0]?.outcome === 'won', 6_000);

  expect(run.sink.events.filter(({ kind }) => kind === 'client.recovered').length).toBeGreaterThan(
    0,
  );
  expect(run.failover.writeOkAtUs).toBe(-1);
});

test('a master that is back before any PFAIL also counts as returned', () => {
  const killed = new ObservedRun().to(4_000).kill(1).to(4_500);
  killed.give({ type: 'node.restart', node: 1, files: 'kept' });
  const cut = new ObservedRun().to(4_000);
  cut.give({ type: 'link.cut', from: [0], to: [1, 2, 3, 4, 5], ways: 'both', clients: false });
  cut.to(4_500).give({ type: 'link.heal', fault: 'all' });

  expect(killed.to(9_000).failover).toMatchObject({ outcome: 'returned', waitingFor: null });
  expect(cut.to(9_000).failover).toMatchObject({ master: 0, outcome: 'returned' });
});

test("a partitioned master's failure starts at the partition, not at the first PFAIL", () => {
  const run = new ObservedRun().to(4_000);
  run.give({ type: 'link.cut', from: [1, 2, 3, 4, 5], to: [0], ways: 'both', clients: false });

  expect(run.to(4_200).summary.failovers).toMatchObject([
    { master: 0, faultAtUs: 4_000_000, waitingFor: { kind: 'pfail' } },
  ]);
});

test('a replica whose delay has passed requests no votes until its next cron tick', () => {
  const run = new ObservedRun().to(4_000).kill(0);
  const isOver = ({ race, startedAtUs }: ClusterFailover): boolean =>
    startedAtUs < 0 && race?.candidates.some((one) => dueUs(one) <= run.world.nowUs) === true;
  run.until(({ failovers }) => failovers.some(isOver), 6_000);

  expect(run.failover.waitingFor).toMatchObject({ kind: 'delay', candidate: 3 });
  expect(run.failover.waitingFor?.untilUs).toBeGreaterThan(run.world.nowUs);
});

test('a partition counts as the fault only for masters on the smaller side', () => {
  const run = new ObservedRun().to(4_000);
  run.give({ type: 'link.cut', from: [0], to: [1, 2, 3, 4, 5], ways: 'both', clients: false });
  run.to(14_000);

  expect(run.summary.failovers).toMatchObject([
    { master: 0, winner: 3, outcome: 'won', faultKind: 'fault.cut', faultAtUs: 4_000_000 },
  ]);
});

test('a second replica with older data waits a second longer', () => {
  const run = new ObservedRun({ topology: { replicasPerMaster: 2 } }).to(4_000);
  run.give({ type: 'link.cut', from: [0], to: [3], ways: 'both', clients: false });
  run.to(5_500).kill(0).to(14_000);

  expect(run.failover).toMatchObject({ master: 0, winner: 6, rank: 0 });
  expect(run.sink.events).toContainEqual(
    expect.objectContaining({
      kind: 'failover.scheduled',
      node: 3,
      facts: expect.objectContaining({ rank: 1 }),
    }),
  );
});

test('nodes that serve nothing have no failover', () => {
  const strangers = new ObservedRun({ topology: { start: 'strangers' } }).to(2_000).kill(0);
  const withEmpty = new ObservedRun({ topology: { emptyNodes: 1 } }).to(2_000).kill(6).kill(4);

  expect(strangers.to(8_000).summary.failovers).toEqual([]);
  expect(withEmpty.to(8_000).summary.failovers).toEqual([]);
});

test('a server added later does not reopen the propagation phase', () => {
  const run = new ObservedRun().to(4_000).kill(0).to(15_000);
  const { spreadAtUs } = run.failover;
  run.give({
    type: 'process.add',
    process: { kind: 'server', name: 'D', shard: 3, port: 7_006 },
    on: { ip: '10.0.0.7' },
  });
  run.type(1, 'CLUSTER MEET 10.0.0.7 7006').to(20_000);

  expect(spreadAtUs).toBeGreaterThan(0);
  expect(run.failover.spreadAtUs).toBe(spreadAtUs);
});
