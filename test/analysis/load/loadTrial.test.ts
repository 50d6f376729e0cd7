import { expect, test } from 'vitest';
import { startDeployment } from '../../../src/analysis/load/loadTrial.ts';
import { finish } from '../../../src/analysis/Sandbox.ts';
import { engineApi } from '../../../src/engine/engineApi.ts';
import { nodeMemory, type World } from '../../../src/engine/index.ts';
import { runOf } from '../../support/pairs/pairBench.ts';

test('a trial starts with a full replication backlog, whatever its size', () => {
  const { setup } = runOf([], 'mode replication; masters 1; replicas 1; repl-backlog-size 4mb');

  const { world } = finish(startDeployment(engineApi, setup, ['k']));

  expect(nodeMemory(world as World)[0]).toBeGreaterThan(4 * 2 ** 20);
});
