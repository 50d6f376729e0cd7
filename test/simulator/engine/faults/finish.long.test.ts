import { expect, test } from 'vitest';
import { ApplicationRun, applicationSetup } from '../../../support/ApplicationRun.ts';

const SOURCE =
  "const request = (redis) => redis.incr('n'); async function finalCheck(history, redis) { history.expect(await redis.set('n', 0)); }";

test('finishing undoes every fault, starts no request, and keeps the unmatched step faults @costly', () => {
  const run = new ApplicationRun(applicationSetup(SOURCE, 'mode sentinel', 2, 2));
  run.play(
    'DISK A FULL',
    'power off A',
    'kill A/1',
    'pause S1',
    'cut S2 from all',
    'pause client 1',
  );
  run.play('delay replication by 500 ms', 'lose reply to HSET', 1_000, 'finish the application');
  const { started } = run.application;
  const { world, application } = run.play(40_000);
  expect(application).toMatchObject({
    phase: 'finished',
    verdict: 'unbroken',
    started,
    unmatchedFaults: [{ name: 'HSET' }],
  });
  expect([
    world.nodeFaults,
    world.net.faults,
    world.replicationDelayUs,
    world.clients.pauses?.size,
  ]).toEqual([[], [], 0, 0]);
});

test('the result is unknown if the deployment does not recover', () => {
  const run = new ApplicationRun(applicationSetup(SOURCE, 'mode replication; replicas 0', 2));
  run.play('set min-replicas-to-write 1 on all nodes', 'finish the application', 121_000);
  expect(run.application).toMatchObject({
    verdict: 'unfinished',
    finish: { unknown: 'notRecovered' },
  });
});
