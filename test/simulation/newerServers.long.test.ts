/** Runs random clusters on the newer servers, with atomic migrations and graceful shutdowns. */
import { expect, test } from 'vitest';
import type { ServerName } from '../../src/protocol/servers/serverNames.ts';
import { drawOperated } from '../../tools/simulation/drawOperated.ts';
import { onServer } from '../../tools/simulation/onServer.ts';
import { runDrawn } from '../../tools/simulation/runSwarm.ts';
import { withNewerFeatures } from '../../tools/simulation/withNewerFeatures.ts';
import { REDIS_8_SEEDS_THAT_FAILED } from './seeds.ts';

/** A long timeout, to allow for a busy machine. */
const TIMEOUT_MS = 300_000;
const SEEDS = Array.from({ length: 8 }, (_, at) => 9_000 + at);

function run(seed: number, server: ServerName) {
  return runDrawn(withNewerFeatures(onServer(drawOperated(seed), server)));
}

test.each(REDIS_8_SEEDS_THAT_FAILED)(
  'regression seed %i passes on Redis 8.8: %s',
  { timeout: TIMEOUT_MS },
  (seed) => {
    expect(run(seed, 'redis-8.8').broken).toEqual([]);
  },
);

test.each(['redis-7.2', 'redis-7.4', 'valkey-8.1'] as const)(
  'no invariant breaks on %s',
  { timeout: TIMEOUT_MS },
  (server) => {
    expect(SEEDS.slice(0, 2).flatMap((seed) => run(seed, server).broken)).toEqual([]);
  },
);

test.each(['redis-8.8', 'valkey-9.1'] as const)(
  'no invariant breaks on %s, and slots move',
  { timeout: TIMEOUT_MS },
  (server) => {
    const results = SEEDS.map((seed) => run(seed, server));

    expect(results.flatMap(({ broken }) => broken)).toEqual([]);
    expect(results.reduce((sum, { movedSlots }) => sum + movedSlots, 0)).toBeGreaterThan(100);
  },
);
