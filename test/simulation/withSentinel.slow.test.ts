/**
 * Runs random clusters with a Sentinel under the same random faults. No checker may treat the
 * Sentinel as a cluster member.
 */
import { expect, test } from 'vitest';
import { drawSwarm, type Swarm } from '../../tools/simulation/drawSwarm.ts';
import { drawStorm } from '../../tools/simulation/drawStorm.ts';
import { runDrawn } from '../../tools/simulation/runSwarm.ts';
import { createRandomStreams, randomStream } from '../../src/base/random.ts';
import type { ProcessSetup, RunSetup } from '../../src/protocol/RunSetup.ts';
import { WATCHED } from '../support/sentinelSetup.ts';

/** A long timeout, to allow for a busy machine. */
const TIMEOUT_MS = 120_000;

/** Adds a Sentinel on its own host that monitors the setup's first master. */
function watched(setup: RunSetup): RunSetup {
  const sentinel = WATCHED.processes.at(-1) as ProcessSetup;
  return {
    ...setup,
    hosts: [...setup.hosts, { ip: '10.0.9.1' }],
    processes: [...setup.processes, { ...sentinel, host: setup.hosts.length }],
  };
}

function storm(seed: number, setup: RunSetup, nodeTimeoutMs: number): Swarm {
  const streams = createRandomStreams(seed);
  const random = { streams, stream: randomStream(streams, 'watched') };
  return {
    seed,
    setup,
    nodeTimeoutMs,
    ...drawStorm(random, setup.processes.length, nodeTimeoutMs),
  };
}

test.each([1, 2, 3])(
  'no invariant of a cluster breaks, seed %i',
  { timeout: TIMEOUT_MS },
  (seed) => {
    const { setup, nodeTimeoutMs } = drawSwarm(seed);

    expect(runDrawn(storm(seed, watched(setup), nodeTimeoutMs)).broken).toEqual([]);
  },
);

test.each([1, 2, 3])(
  'no invariant of standalone replication breaks, seed %i',
  { timeout: TIMEOUT_MS },
  (seed) => {
    const setup = { ...WATCHED, seed, config: { ...WATCHED.config, 'repl-timeout': '12' } };

    expect(runDrawn(storm(seed, setup, 2_000)).broken).toEqual([]);
  },
);
