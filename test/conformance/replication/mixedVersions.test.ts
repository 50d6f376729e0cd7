/** Checks the recording of mixed versions against real servers. `--update` records it again. */
import { describe, expect, test } from 'vitest';
import { EXPERIMENTS, type Experiment } from '../../support/mixed/experiments.ts';
import { SERVER_NAMES } from '../../../src/protocol/servers/serverNames.ts';
import { isServerMissing } from '../serverPrograms.ts';
import { RealLab } from './RealLab.ts';

describe.skipIf(SERVER_NAMES.some(isServerMissing))('mixed versions', () => {
  test('real servers behave as they were recorded', { timeout: 400_000 }, async () => {
    const observed: Record<string, readonly string[]> = {};
    for (const { name, isCluster = false, run } of Object.values<readonly Experiment[]>(
      EXPERIMENTS,
    ).flat()) {
      const lab = await RealLab.create(isCluster);
      observed[name] = await run(lab).catch((problem: unknown) => [String(problem)]);
      await lab.close();
    }

    await expect(`${JSON.stringify(observed, null, 2)}\n`).toMatchFileSnapshot(
      '../../fidelity/mixed.json',
    );
  });
});
