/** `test/conformance/replication/mixedVersions.test.ts` records the same experiments on real servers. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { EXPERIMENTS, type Experiment } from '../../support/mixed/experiments.ts';
import { SimulatedLab } from '../../support/mixed/SimulatedLab.ts';

const RECORDED = JSON.parse(readFileSync('test/fidelity/mixed.json', 'utf8')) as Record<
  string,
  string[]
>;

function compare(experiments: readonly Experiment[]): void {
  test.each(experiments.map((one) => [one.name, one] as const))(
    '%s',
    async (name, { isCluster = false, run }) => {
      expect(await run(new SimulatedLab(isCluster))).toEqual(RECORDED[name]);
    },
  );
}

describe('[MV1] [MV2] [MV3] data files', () => compare(EXPERIMENTS.files));
describe('[MV4] MIGRATE', () => compare(EXPERIMENTS.migrations));
describe('[MV5] rewritten configuration files', () => compare(EXPERIMENTS.configs));
describe('[MV6] [NB11] Valkey beside Redis 8.8', () => compare(EXPERIMENTS.addresses));
describe('[MV7] [MV8] [MV9] full syncs', () => compare(EXPERIMENTS.fullSyncs));
describe('[MV10] [MV11] the replication stream', () => compare(EXPERIMENTS.newerWrites));
describe('[MV12] errors in the stream', () => compare(EXPERIMENTS.panics));
describe('[NB12] unknown extensions', () => compare(EXPERIMENTS.extensions));
describe('[AM13] atomic migrations', () => compare(EXPERIMENTS.atomicMigrations));
