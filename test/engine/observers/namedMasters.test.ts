import { expect, test } from 'vitest';
import { SENTINEL_SETUP } from '../../../src/formats/setup/sentinelSetup.ts';
import { ObservedRun } from '../../support/observedRun.ts';

test('a manual promotion does not change the master that running or stopped Sentinels name', () => {
  const run = new ObservedRun({ base: SENTINEL_SETUP }).to(5_000).type(1, 'REPLICAOF NO ONE');

  expect(run.to(5_100).summary.namedMasters).toEqual([0, 0, 0, -1, -1, -1]);
  expect(run.kill(3).kill(4).kill(5).to(5_200).summary.namedMasters).toEqual([0, 0, 0, -1, -1, -1]);
});

test('the newest configuration decides, although another Sentinel names the old master', () => {
  const run = new ObservedRun({ base: SENTINEL_SETUP }).to(15_000);
  run.give({ type: 'node.pause', node: 3 }).type(4, 'SENTINEL FAILOVER mymaster').to(18_000);
  const { sentinels, namedMasters } = run.summary;

  expect(sentinels[0]?.address).toBe(0);
  expect(namedMasters?.[0]).toBeGreaterThan(0);
  expect(namedMasters?.[0]).toBe(sentinels[1]?.address);
});
