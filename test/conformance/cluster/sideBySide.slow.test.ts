import { test, expect } from 'vitest';
import { isServerMissing } from '../../../tools/realServers/serverPrograms.ts';
import { ROTATED_SERVERS } from '../rotatedServers.ts';
import { compareSeed } from './compareSeed.ts';
import { sceneOf } from './Scene.ts';

const SEED = 1;
const STEPS = 30;
/** The time allowed for shrinking a script that differs. */
const SHORTEN_MS = 240_000;

for (const server of ROTATED_SERVERS)
  test.skipIf(isServerMissing(server))(
    `random steps leave a real and a simulated cluster of ${server} with the same tables`,
    async () => {
      const { steps, report } = await compareSeed(sceneOf(SEED, server), STEPS, SHORTEN_MS);

      expect(report).toBe('');
      expect(steps).toBe(STEPS);
    },
    3 * SHORTEN_MS,
  );
