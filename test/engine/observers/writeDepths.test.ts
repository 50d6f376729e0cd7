import { expect, test } from 'vitest';
import { SECOND_US } from '../../../src/base/timeUnits.ts';
import { diskOf } from '../../../src/engine/disk/Disk.ts';
import { writeDepths } from '../../../src/engine/observers/writeDepths.ts';
import { DEPTH_FIELDS } from '../../../src/protocol/depthFields.ts';
import { strangers, type TestCluster } from '../../support/cluster.ts';
import { SupervisedRun } from '../../../tools/simulation/SupervisedRun.ts';

const alone = (config: Record<string, string> = {}): TestCluster =>
  strangers(1, { config: { 'cluster-enabled': 'no', save: '', ...config } });

function depthOf(c: TestCluster, index = 0): Record<(typeof DEPTH_FIELDS)[number], number> {
  const row = writeDepths(c.world, 0)[index] ?? [];
  return Object.fromEntries(DEPTH_FIELDS.map((field, at) => [field, row[at] ?? NaN])) as never;
}

test('everysec: a power failure loses writes since the last fsync, and a kill loses none', () => {
  const c = alone({ appendonly: 'yes' });
  c.node('A').ask('SET', 'a', '1');
  c.run(2_500);
  expect(depthOf(c)).toMatchObject({ hasAof: 1, afterKill: 0, afterPowerCut: 0, policy: 1 });
  expect(depthOf(c).durableUs).toBe(c.world.nowUs);

  c.node('A').ask('SET', 'b', '1');
  c.node('A').ask('SET', 'c', '1');
  const before = depthOf(c);
  expect(before.afterPowerCut).toBeGreaterThan(0);
  expect(before).toMatchObject({ afterStop: 0, afterKill: 0, writtenUs: c.world.nowUs });
  expect(before.durableUs).toBeLessThan(c.world.nowUs);
});

test('a write that waits for the disk exists only in the process', () => {
  const c = alone({ appendonly: 'yes' });
  diskOf(c.world, c.node('A').process.host).addedSyncUs = 5 * SECOND_US;
  c.run(1_500);
  c.node('A').ask('SET', 'a', '1');
  c.run(1_200);
  c.node('A').ask('SET', 'b', '1');
  expect(depthOf(c)).toMatchObject({ afterStop: 0, afterKill: 1, afterPowerCut: 2 });
});

test('without an append-only file the last dump is all that is left', () => {
  const c = alone();
  c.node('A').ask('SET', 'a', '1');
  c.node('A').ask('SAVE');
  expect(depthOf(c)).toMatchObject({ hasAof: 0, afterStop: 0, afterKill: 0, afterPowerCut: 0 });
  c.run(2_000);
  c.node('A').ask('SET', 'b', '1');
  expect(depthOf(c)).toMatchObject({ afterStop: 1, afterKill: 1, afterPowerCut: 1 });
  c.node('A').ask('CONFIG', 'SET', 'save', '3600 1');
  expect(depthOf(c).afterStop).toBe(0);
});

test('a replica that has never synced lacks every write, not only those in the backlog', () => {
  const run = new SupervisedRun('mode replication; replicas 1; repl-backlog-size 16kb; save ""');
  run.ask('A', 'CONFIG SET requirepass secret');
  run.do('kill A/1').do('restart A/1 without files').wait(1);
  const { acked } = run.sandbox.summarize().ledger;

  const [, replica = []] = writeDepths(run.world, 0);

  expect(acked).toBeGreaterThan(500);
  expect(replica[DEPTH_FIELDS.indexOf('afterPowerCut')]).toBe(acked);
});
