import { failoversOf } from '../../../../src/model/protocol/failover/episodeSources.ts';
import { describe, expect, test } from 'vitest';
import {
  copyWorld,
  createTraceSink,
  hashWorld,
  nodeStatuses,
  runEvents,
} from '../../../../src/simulator/engine/index.ts';
import {
  SENTINEL_SETUP,
  STANDALONE_SETUP,
} from '../../../../src/model/formats/setup/sentinelSetup.ts';
import { OperatedRun } from '../../../support/OperatedRun.ts';

const ONE_SERVER = { base: STANDALONE_SETUP, topology: { replicasPerMaster: 0 } };
const quorums = (run: OperatedRun) => run.summary.sentinels.map(({ quorum }) => quorum);
const slots = (run: OperatedRun) => nodeStatuses(run.world).map((node) => node.slots);

describe('in a cluster', () => {
  test('a master is removed only after go-redis has refreshed its slot map', () => {
    // With little traffic, no MOVED reply refreshes the map right after the last slot has moved.
    const run = new OperatedRun({
      topology: { masters: 1 },
      workload: { library: 'go-redis', ratePerSecond: 20 },
    });
    run
      .start('add server B')
      .give({ type: 'operation.start', operation: { kind: 'join', node: 2 } });
    run.start('give slots 0-199 to B').finish();
    const { errors } = run.wait(20_000).summary.clients;

    expect(run.start('remove B').finish()).toMatchObject({ state: 'done', movedSlots: 200 });
    expect(run.wait(30_000).summary.clients.errors).toBe(errors);
  });

  test('a shard is added and removed without an error, and the second operation waits @costly', () => {
    const run = new OperatedRun().start('add shard; remove D,D/1').wait(1_000);
    expect(run.summary.operations?.map(({ state }) => state)).toEqual(['running', 'queued']);
    expect(run.summary.nodes.slice(6).map(({ membership }) => membership)).toEqual([
      'joining',
      'joining',
    ]);
    run.finish();

    const outcome = { state: 'done', movedSlots: 4_096, answers: { errors: 0 } };
    expect(run.summary.operations).toMatchObject([outcome, outcome]);
    expect(Object.keys(run.roles)).toEqual(['A', 'B', 'C', 'A/1', 'B/1', 'C/1']);
    expect(run.summary).toMatchObject({ ledger: { lost: 0, atRisk: 0 } });
    expect(failoversOf(run.summary)).toEqual([]);
  });

  test.each(['A', 'B'])(
    'a move fails when %s is killed, and is finished after the failover',
    (name) => {
      const run = new OperatedRun().start('give slots 0-199 to B').wait(300);
      run.until(
        ({ openSlots }) => openSlots[0]?.sides.every(({ state }) => state !== 'closed') === true,
        100,
      );

      expect(run.start(`kill ${name}`).finish()).toMatchObject({
        state: 'failed',
        failure: { node: name === 'A' ? 0 : 1 },
        leftOpen: [expect.any(Number)],
      });
      expect(run.retry().failure?.reason).toBe('notRunning');
      expect(run.wait(8_000).retry()).toMatchObject({
        state: 'done',
        steps: [{ kind: 'fix' }, { kind: 'moveSlots' }],
      });
      expect(
        slots(run)
          .filter(Boolean)
          .toSorted((a, b) => a - b),
      ).toEqual([5_261, 5_461, 5_662]);
    },
  );

  test.each([300, 301, 302, 303, 304])(
    'a move that is stopped after %i ms leaves no slot open, and counts what moved',
    (ms) => {
      const run = new OperatedRun().start('give slots 0-999 to B').wait(ms);
      const view = run.start('stop operation 1').finish();

      expect(view).toMatchObject({
        state: 'stopped',
        leftOpen: [],
        movedSlots: (slots(run)[1] ?? 0) - 5_462,
      });
    },
  );

  test('an operation names the node that does not reply, and then gives up', () => {
    const run = new OperatedRun({ workload: { clients: 0 } })
      .start('give slots 0-999 to B')
      .wait(300)
      .start('pause C')
      .wait(2_000);

    expect(run.operation).toMatchObject({ state: 'running', waitsFor: 2 });
    expect(run.finish().failure).toMatchObject({ reason: 'timeout', node: 2 });
  });

  test('a copy of the world continues an operation in the same way', () => {
    const run = new OperatedRun().start('give slots 50-199 to B; add replica of C').wait(300);
    const copy = copyWorld(run.world, createTraceSink());
    run.finish();
    runEvents(copy, run.world.nowUs, Infinity);

    expect(hashWorld(copy)).toBe(hashWorld(run.world));
  });

  test('a promotion is risky only without the master, and needs a takeover without a majority', () => {
    const run = new OperatedRun();
    expect(run.summary.riskyPromotions).toBeUndefined();
    expect(run.start('kill A').summary.riskyPromotions).toEqual([{ node: 3, how: 'force' }]);
    expect(run.start('kill B').summary.riskyPromotions?.[0]).toEqual({ node: 3, how: 'takeover' });
    expect(run.start('promote A/1 takeover').finish().state).toBe('done');
  });

  test('a supervisor and a rollout leave a removed node stopped', () => {
    const run = new OperatedRun();
    run.start('remove A/1').finish();

    expect(run.start('rolling restart').wait(40_000).roles).not.toHaveProperty(['A/1']);
  });
});

describe('without Cluster', () => {
  test('one server grows into a Sentinel deployment whose clients follow a failover', () => {
    const run = new OperatedRun({ ...ONE_SERVER, workload: { library: 'ioredis' } });
    run.start('add replica of A').finish();
    expect([1, 2, 3].map(() => run.start('add sentinel').finish().quorum)).toEqual([1, 2, 2]);
    expect(run.operation.steps.at(-1)?.kind).toBe('pointClients');
    expect(run.summary.clients.errors).toBe(0);

    run.start('kill A').wait(12_000);
    expect(run.sentinelFailover).toMatchObject({ outcome: 'won', winner: 1, quorum: 2 });
    expect(run.summary.clients.okPerSecond).toBeGreaterThan(250);
  });

  test.each([
    ['S1> PING', [3, 3, 3, 3]],
    ['set quorum 2 on all nodes', [2, 2, 2, 2]],
    ['S1,S2,S3> SENTINEL SET mymaster quorum 1', [1, 1, 1, 1]],
  ])('after "%s", a fourth Sentinel leads to the quorums %j', (line, expected) => {
    const run = new OperatedRun({ base: SENTINEL_SETUP }).start(line).wait(100);
    run.start('add sentinel').finish();

    expect(quorums(run)).toEqual(expected);
  });

  test.each([200, 2_000, 35_000])('the Sentinels can fail over %i ms into a removal', (ms) => {
    const run = new OperatedRun({ base: SENTINEL_SETUP, workload: { clients: 0 } });
    run.start('remove A/2').wait(ms).start('kill A').wait(15_000);

    expect(run.roles['A/1']).toBe('master');
  });

  test('a failed promotion restores the priority', () => {
    const run = new OperatedRun({ base: SENTINEL_SETUP }).start('promote A/2').wait(100);

    expect(run.start('kill S1').finish()).toMatchObject({ state: 'failed', failure: { node: 3 } });
    expect(run.wait(11_000).summary.sentinels[0]?.replicas.map(({ priority }) => priority)).toEqual(
      [100, 100],
    );
  });

  test('a promotion by hand loses nothing, and survives restarts', () => {
    const run = new OperatedRun({ base: STANDALONE_SETUP });
    run.start('promote A/2').finish();
    expect(run.wait(1_000).summary.ledger).toMatchObject({ lost: 0, atRisk: 0 });

    expect(run.start('kill all; restart all').wait(2_000).roles).toEqual({
      A: 'A/2',
      'A/1': 'A/2',
      'A/2': 'master',
    });
  });

  test.each([
    ['remove A', 'isMaster'],
    ['make A a replica of A/1', 'cycle'],
    ['make A/2 a replica of A/1', 'monitored'],
    ['cut S1,S2,S3 from A/1; promote A/1', 'noSentinel'],
    ['kill A; add sentinel', 'noMaster'],
  ])('"%s" is refused', (line, reason) => {
    expect(new OperatedRun({ base: SENTINEL_SETUP }).start(line).finish()).toMatchObject({
      steps: [],
      failure: { reason },
    });
  });

  test('no Sentinel is reset while an old master has yet to rejoin', () => {
    const run = new OperatedRun({ base: SENTINEL_SETUP }).start('kill A').wait(15_000);

    expect(run.start('remove S3').finish()).toMatchObject({
      steps: [],
      failure: { reason: 'wouldBeForgotten', node: 0 },
    });
    expect(run.start('restart A').wait(30_000).retry().state).toBe('done');
  });

  test('a replica that is down does not prevent a reset, because it returns by itself', () => {
    const run = new OperatedRun({ base: SENTINEL_SETUP }).wait(12_000).start('kill A/1');

    expect(run.wait(5_000).start('remove S3').finish().state).toBe('done');
  });

  test('new nodes do not connect the sides of a partition', () => {
    const run = new OperatedRun({ base: STANDALONE_SETUP }).start('cut A from A/1,A/2');
    run.start('add replica of A; add sentinel; add replica of A').wait(100);

    expect(run.summary.reachability.sides.map(String).toSorted()).toEqual(['0,3,5', '1,2,4']);
  });

  test('a password is used, but not shown', () => {
    const run = new OperatedRun({
      ...ONE_SERVER,
      config: { requirepass: 'hunter2', masterauth: 'hunter2' },
    });
    const view = run.start('add replica of A; add sentinel').finish();

    expect(view.state).toBe('done');
    expect(view.steps[0]?.commands.join()).toContain('auth-pass "$REDISCLI_AUTH"');
    expect(JSON.stringify(run.summary.operations)).not.toContain('hunter2');
  });

  test('a shard needs a cluster', () => {
    expect(() => new OperatedRun(ONE_SERVER).start('rebalance slots')).toThrow('only a cluster');
  });
});
