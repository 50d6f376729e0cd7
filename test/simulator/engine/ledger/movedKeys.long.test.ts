/** Tests how the checkers treat keys that are migrating between masters. */
import { expect, test } from 'vitest';
import {
  checkConvergedInvariants,
  summarizeLedger,
} from '../../../../src/simulator/engine/index.ts';
import { checkStrayKeys } from '../../../../src/simulator/engine/checkers/strayKeys.ts';
import { idOf, runOperator } from '../../../../tools/simulation/runOperator.ts';
import { NO_WORKLOAD } from '../../../../src/model/protocol/RunSetup.ts';
import { healthyCluster, type TestCluster } from '../../../support/cluster.ts';

const WORKLOAD = { ...NO_WORKLOAD, clients: 5, ratePerSecond: 500, keySpace: 200, valueBytes: 64 };

function move(c: TestCluster, from: number, to: number): void {
  const ids = `--cluster-from ${idOf(c.world, from)} --cluster-to ${idOf(c.world, to)}`;
  const text = runOperator(
    c.world,
    `reshard 10.0.0.1:7000 ${ids} --cluster-slots 400 --cluster-yes`,
    {
      console: 1,
      limitUs: 60_000_000,
      advance: () => c.run(10),
    },
  );
  expect(text).toContain('Moving slot');
}

test('all writes to keys that migrate and migrate back are safe @costly', () => {
  const c = healthyCluster({ replicasPerMaster: 1 });
  c.input({ type: 'workload.set', workload: WORKLOAD });
  c.run(2_000);
  move(c, 0, 1);
  // redis-cli starts a migration only when all nodes agree on the configuration.
  c.run(5_000);
  move(c, 1, 0);
  c.input({ type: 'workload.set', workload: NO_WORKLOAD });
  c.run(20_000);
  const { acked, safe, lost, atRisk } = summarizeLedger(c.world);

  expect(checkConvergedInvariants(c.world)).toEqual([]);
  expect(acked).toBeGreaterThan(1_000);
  expect(lost).toBe(0);
  expect(safe).toBe(acked);
  expect(atRisk).toBe(0);
});

test('a key left on a node that does not own its slot is detected once the slot is closed', () => {
  const c = healthyCluster();
  const a = c.node('A');
  // Slot 12182 belongs to C.
  a.ask('CLUSTER', 'SETSLOT', '12182', 'IMPORTING', idOf(c.world, 2));
  a.ask('ASKING');
  expect(a.ask('SET', 'foo', 'bar')).toBe('OK');
  expect(checkStrayKeys(c.world)).toEqual([]);

  a.ask('CLUSTER', 'SETSLOT', '12182', 'STABLE');
  expect(checkStrayKeys(c.world)).toMatchObject([
    {
      checker: 'strayKeys',
      detail: expect.stringMatching(/^A\(.* has foo of slot 12182, which is C/) as string,
    },
  ]);
});
