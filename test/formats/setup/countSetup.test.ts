import { expect, test } from 'vitest';
import type { CountedSetup } from '../../../src/protocol/CountedSetup.ts';
import { expandSetup } from '../../../src/formats/setup/expandSetup.ts';
import { DEFAULT_SETUP } from '../../../src/formats/setup/defaultSetup.ts';
import { SCENARIOS } from '../../../src/scenarios/scenarios.ts';
import { SENTINEL_SETUP } from '../../../src/formats/setup/sentinelSetup.ts';
import { countSetup } from '../../../src/formats/setup/countSetup.ts';

const standalone = {
  ...DEFAULT_SETUP,
  scenario: 'standalone',
  topology: { ...DEFAULT_SETUP.topology, emptyNodes: 2, mode: 'standalone' as const },
  config: { 'cluster-enabled': 'no' },
};

const timed: CountedSetup = {
  ...SENTINEL_SETUP,
  scenario: 'timed',
  topology: {
    ...SENTINEL_SETUP.topology,
    masters: 2,
    sentinels: {
      count: 5,
      quorum: 4,
      downAfterMs: 700,
      failoverTimeoutMs: 6_000,
      parallelSyncs: 3,
      knowReplicas: true,
    },
  },
};

test.each([...SCENARIOS, standalone, SENTINEL_SETUP, timed])(
  '$scenario gives back the counts from which it was built',
  (setup) => {
    expect(countSetup(expandSetup(setup))).toEqual(setup);
  },
);
