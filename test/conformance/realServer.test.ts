import { describe, expect, test } from 'vitest';
import { describeDifference, differ } from './differ.ts';
import { familiesNamed } from './families.ts';
import { isServerMissing } from '../../tools/realServers/serverPrograms.ts';

/**
 * A short version of `differ.slow.test.ts`. It uses different seeds, so running both covers more cases.
 */
const COMMANDS = 1_000;
const FAMILIES = familiesNamed(['lists', 'zsets', 'cluster']);

describe.skipIf(isServerMissing('redis-7.0'))(
  'a simulated node answers as redis-server 7.0.15',
  () => {
    test.each([
      { mode: 'standalone', seed: 101, isCluster: false },
      { mode: 'as a cluster node', seed: 102, isCluster: true },
    ])(`${COMMANDS} generated commands, $mode`, async ({ seed, isCluster }) => {
      const outcome = await differ({ seed, commands: COMMANDS, families: FAMILIES, isCluster });
      expect(outcome.differences.map(describeDifference)).toEqual([]);
      expect(outcome.commands).toBeGreaterThanOrEqual(COMMANDS);
    });
  },
);
