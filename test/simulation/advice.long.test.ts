/** A sample of `npm run advice`, and the harmful texts of release 2.0.0, which the search must find. */
import { expect, test } from 'vitest';
import { DANGEROUS_STEPS, type DangerousStep } from '../../src/model/protocol/DangerousStep.ts';
import { searchSeed } from '../../tools/advice/searchSeed.ts';
import { STEP_SEARCHES } from '../../tools/advice/steps/stepSearches.ts';

const SEEDS_MAX = 60;

const HARMFUL_TEXTS: readonly (readonly [DangerousStep, string, RegExp])[] = [
  [
    'sentinelFailover',
    'SENTINEL FAILOVER needs no vote, and loses the writes that the old master accepts until it is demoted. Run it only if a replica has the data, and the master is down or gets no writes.',
    /keys are lost, such as \{06S\}first/,
  ],
  [
    'monitorAgain',
    'SENTINEL REMOVE discards the master’s settings, such as auth-pass and the timeouts. Note them first, and set them again after SENTINEL MONITOR.',
    /keys are lost/,
  ],
  [
    'promoteReplica',
    'A promotion by hand loses the writes that the replica has not received, and does not stop the old master. Promote only the most up-to-date replica, and only while no other master accepts writes to its keys.',
    /keys are lost, such as \{06S\}promoted.*2 masters/,
  ],
];

test('every step has a search', () => {
  expect(Object.keys(STEP_SEARCHES).toSorted()).toEqual(DANGEROUS_STEPS.toSorted());
});

test.for(DANGEROUS_STEPS)('the step %s does no harm, and its text has every precaution', (step) => {
  expect(searchSeed(1, step)).toMatchObject({ problems: [], missingPhrases: [] });
});

test('a Sentinel that demotes the chosen master during the removals leaves no second master @costly', () => {
  expect(searchSeed(32_280_438, 'monitorAgain').problems).toEqual([]);
});

test('a stopped master stays down after a SENTINEL FAILOVER that is aborted @costly', () => {
  expect(searchSeed(150_001_863, 'sentinelFailover').problems).toEqual([]);
});

test.for(HARMFUL_TEXTS)(
  'the search finds the harm in the old text of %s @costly',
  ([step, text, harm]) => {
    const seeds = Array.from({ length: SEEDS_MAX }, (_, seed) => seed);

    expect(seeds.some((seed) => harm.test(searchSeed(seed, step, text).problems.join()))).toBe(
      true,
    );
  },
);
