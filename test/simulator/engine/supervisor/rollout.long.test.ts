import { expect, test } from 'vitest';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { finish, Sandbox } from '../../../../src/analysis/runs/Sandbox.ts';
import { unflattenState } from '../../../../src/model/base/flatState.ts';
import { sliceArray } from '../../../../src/model/base/stateCopy.ts';
import type { World } from '../../../../src/simulator/engine/index.ts';
import { SERVER_NAMES } from '../../../../src/model/protocol/servers/serverNames.ts';
import { SupervisedRun } from '../../../../tools/simulation/SupervisedRun.ts';
import { sampleOf } from '../../../support/sampleOf.ts';

const K8S = 'supervisor kubernetes';
/** For tests of the order of a rollout, which does not depend on traffic. */
const QUIET_K8S = `${K8S}; rate 1`;
const stopped = (run: SupervisedRun) =>
  run.events('fault.shutdown').map(({ node }) => run.world.processes[node]?.name);

test.each(['', K8S])(
  '[SU12] with "%s", a rollout goes from the highest ordinal down',
  (settings) => {
    const run = new SupervisedRun(settings).do('rolling restart').finish();
    const steps = run.rollout?.steps ?? [];

    expect(stopped(run)).toEqual(['C/1', 'B/1', 'A/1', 'C', 'B', 'A']);
    expect(steps.slice(1).map((step) => step.beganAtUs)).toEqual(
      steps.slice(0, -1).map((step) => step.readyAtUs),
    );
    expect(steps.map((step) => step.stoppedMaster)).toEqual([-1, -1, -1, 2, 1, 0]);
    expect(run.longestOutageS).toBeGreaterThan(2);
    expect([run.rollout?.state, run.isWhole]).toEqual(['done', true]);
  },
);

test.each(sampleOf(SERVER_NAMES, 2))(
  '[SU12] on %s, a failover first avoids every outage of a cluster',
  (server) => {
    const run = new SupervisedRun(`server ${server}; ${K8S}; readiness sync every 1 s`);
    run.do('rolling restart with failover').finish();

    expect(run.rollout?.steps.map((step) => step.stoppedMaster)).toEqual(Array(6).fill(-1));
    expect([run.longestOutageS, run.writes.lost, run.isWhole]).toEqual([0, 0, true]);
  },
);

test('[SU12] under Sentinel, clients find the master after every pod has changed its address', () => {
  const run = new SupervisedRun(
    `mode sentinel; ${K8S}; volume ephemeral; readiness sync every 1 s`,
  );
  run.do('rolling restart with failover').finish();

  expect(run.longestOutageS).toBeLessThan(2);
  expect([run.rollout?.state, run.writes.lost, run.isWhole]).toEqual(['done', 0, true]);
});

test('[SU12] a rollout waits for any pod that is not ready', () => {
  const run = new SupervisedRun(QUIET_K8S).do('stop A/1').wait(1).do('rolling restart').wait(60);
  expect(run.rollout).toMatchObject({ state: 'running', waitsFor: [run.node('A/1')] });
  expect(stopped(run)).toEqual(['A/1']);

  expect(run.do('restart A/1').finish().rollout?.state).toBe('done');
});

test('[SU12] a paused rollout finishes its current pod, and stops no other until it is resumed', () => {
  const run = new SupervisedRun(QUIET_K8S)
    .do('rolling restart')
    .wait(1)
    .do('pause the rollout')
    .wait(30);
  expect([stopped(run), run.isWhole]).toEqual([['C/1'], true]);
  expect(() => run.do('pause the rollout')).toThrow('the rollout is already paused');

  expect(run.do('resume the rollout').finish().rollout?.state).toBe('done');
  expect(() => run.do('resume the rollout')).toThrow('no rollout is in progress');
});

test('[SU13] a drain replaces only the named machines, one pod at a time', () => {
  const run = new SupervisedRun(QUIET_K8S).do('drain A/1, A with failover').finish();
  const [first, second] = run.rollout?.steps ?? [];

  expect(stopped(run)).toEqual(['A/1', 'A']);
  expect(second?.beganAtUs).toBe(first?.readyAtUs);
  expect(run.masters).toContain('A/1');
});

test('[SU12] a pod that is stopped while it terminates is replaced after its restart', () => {
  const run = new SupervisedRun(QUIET_K8S)
    .do('rolling restart')
    .wait(0.001)
    .do('stop C/1')
    .wait(10);
  expect(run.events('pod.removed')).toEqual([]);

  expect(run.do('restart C/1').finish().events('pod.removed')).toHaveLength(6);
});

test('[SU13] a drain does not cancel a rolling restart', () => {
  const run = new SupervisedRun(QUIET_K8S).do('rolling restart');

  expect(() => run.do('drain A')).toThrow('a rolling restart is in progress');
});

test('[SU13] a rollout by role takes the replicas, the masters and the Sentinels in turn', () => {
  const run = new SupervisedRun('mode sentinel; rate 1').do('rolling restart by role').finish();

  expect(stopped(run)).toEqual(['A/1', 'A/2', 'A', 'S1', 'S2', 'S3']);
});

test('[SU16] a rollout that waits for convergence pauses if a master cannot hand over its role', () => {
  const run = new SupervisedRun('rate 1').do('kill C/1');
  run.sandbox.apply({ type: 'rollout.start', failsOver: true, order: 'role', until: 'settled' });
  while (run.times('fault.shutdown', 'A').length === 0) run.wait(1);
  run.do('B/1> ACL SETUSER default -cluster|failover').finish();

  expect(stopped(run)).toEqual(['A/1', 'B/1', 'A']);
  expect(run.rollout).toMatchObject({ state: 'paused', failedHandover: run.node('B') });
});

const DETACHED = `${K8S}; volume ephemeral; pod-address ip; start-role replica; readiness sync every 1 s`;

test('[SU14] only an operator attaches the pods that start without a master @costly', () => {
  const play = (operator: string): SupervisedRun =>
    new SupervisedRun(`mode sentinel; ${DETACHED}; ${operator}`)
      .do('rolling restart by role with failover')
      .finish(150);
  expect(play('').rollout).toMatchObject({ state: 'running', waitsFor: [1] });

  const run = play('operator-interval 10 s');
  expect([run.rollout?.state, run.writes.lost, run.isWhole]).toEqual(['done', 0, true]);
  expect(run.sandbox.summarize().sentinels.map(({ known }) => known)).toEqual([3, 3, 3]);
});

test('[SU14] Sentinels that were all reset just before the master stopped cannot fail over', () => {
  const run = new SupervisedRun(`mode sentinel; ${DETACHED}; operator-interval 10 s; rate 10`)
    .do('rolling restart by role with failover')
    .wait(60);

  expect(run.sandbox.summarize().sentinels.map(({ known }) => known)).toEqual([1, 1, 1]);
  expect(run.rollout).toMatchObject({ state: 'running', waitsFor: [0] });
  expect(run.isWhole).toBe(false);
});

test('[SU15] an operator joins a cluster node that has lost its nodes.conf', () => {
  const run = new SupervisedRun(`${DETACHED}; operator-interval 2 s`).do('delete pod A/1').finish();

  expect(engineApi.observers.serviceStatusOf(run.world).follows[run.node('A/1')]).toBe(0);
  expect(run.world.servers.map((one) => one?.cluster?.known.length)).toEqual(Array(6).fill(6));
});

test.each(sampleOf(['cluster', 'sentinel'], 1))(
  'in %s mode, a checkpoint from the middle of any script continues like the original @costly',
  (mode) => {
    const settings = `mode ${mode}; ${K8S}; volume ephemeral; operator-interval 1 s; liveness ping every 500 ms; readiness sync every 500 ms; pod-start 1 s; rate 10`;
    const straight = new SupervisedRun(settings).do('rolling restart with failover').wait(30);
    let copy = new SupervisedRun(settings).do('rolling restart with failover').sandbox;
    let copiedScripts = 0;
    while (copy.nowUs < straight.sandbox.nowUs) {
      finish(copy.runTo(copy.nowUs + 125_000));
      const flat = engineApi.flattenWorld(copy.world, sliceArray);
      const stored = unflattenState(flat, sliceArray) as World;
      copy = Sandbox.ofWorld(engineApi, stored);
      copiedScripts += (copy.world as World).supervisor?.tasks.size ?? 0;
    }

    expect(copiedScripts).toBeGreaterThan(5);
    expect(engineApi.hashWorld(copy.world)).toBe(engineApi.hashWorld(straight.world));
  },
);
