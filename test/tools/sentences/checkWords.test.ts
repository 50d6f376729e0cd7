/**
 * Checks that the page's sentences about random runs are true, and that the checker detects false
 * ones.
 */
import { expect, test } from 'vitest';
import { checkWords, drawHeadlineRun } from '../../../tools/sentences/checkWords.ts';
import { checkHeadline } from '../../../tools/sentences/headlineChecks.ts';
import { Scene } from '../../../tools/sentences/Scene.ts';
import type { Headline } from '../../../src/analysis/headline/headline.ts';
import { NO_HEADLINE } from '../../../src/analysis/headline/headline.ts';
import { recordedPhases } from '../../support/traceFixtures.ts';
import { ObservedRun } from '../../support/observedRun.ts';

/** Enough seeds for two runs of each kind. */
const SEEDS = Array.from({ length: 12 }, (_, at) => 1 + at);

test.each(SEEDS)('no sentence is false, seed %i', { timeout: 60_000 }, (seed) => {
  // A replication stress run writes 10 MB per second, so its repeated what-if runs are left to `npm
  // run sim`.
  const diagnoses = drawHeadlineRun(seed).setup.scenario !== 'strain';
  const { wrong, checked } = checkWords(seed, { halts: 4, diagnoses });
  expect(wrong).toEqual([]);
  expect(checked.length).toBeGreaterThan(0);
});

/** Seeds whose runs were once described incorrectly, each with a description of the bug. */
const SEEDS_WITH_FALSE_HEADLINES: readonly (readonly [number, string])[] = [
  [31, 'a partitioned master had since died, but was reported as accepting writes'],
  [
    105,
    'a master that had just restarted rejected writes, but the deployment was reported as healthy',
  ],
  [
    127,
    'the partition also separated a master from its clients, but they were reported as writing to it',
  ],
  [194, 'a master had recovered, but the SDOWN flag of a dead Sentinel was still reported'],
  [
    203,
    'a replica died whose master is itself a replica, and that master was reported as still serving',
  ],
  [
    1035,
    'a node that restarted without its files no longer suspected a master, but the master was reported as suspected',
  ],
  [
    1140,
    'a promoted replica had handed the master role back, but was reported as still having replicas',
  ],
  [1081, 'only a frozen node still suspected a master, but the master was reported as suspected'],
  [1452, 'a node suspected a master before it died, but the failure was reported as undetected'],
  [
    1176,
    'a promoted replica had handed the master role back with CLUSTER FAILOVER, but was reported as a second master',
  ],
  [
    1370,
    'a Sentinel died while the master rejected writes, but the servers were reported as unaffected',
  ],
  [
    1583,
    'clients wrote to a replica, whose reads succeeded, and the deployment was reported as healthy',
  ],
  [2210, 'one replica had a password, and its dead master was reported as running'],
  [2252, 'one Sentinel considered the master down, but the failure was reported as undetected'],
  [
    294,
    'another failover was about to restore the majority, but the page reported that there was no majority',
  ],
  [235, 'a replica had all the data of its unresponsive master, but was reported as out of sync'],
  [
    434,
    'a Sentinel in TILT marks no instance down, but was reported as mistaking a slow master for a failed one',
  ],
  [374, 'no replica was reported as eligible, because the queried Sentinel knew none'],
  [7_300_032, 'a master announced a wrong address, and all nodes were reported as up'],
];

test.each(SEEDS_WITH_FALSE_HEADLINES)(
  'no sentence is false in a regression run: seed %i, %s',
  { timeout: 60_000 },
  (seed) => {
    expect(checkWords(seed, { diagnoses: false }).wrong).toEqual([]);
  },
);

/** Checks a status line shown half a second after A is killed, before A/1 is promoted. */
function mistakeIn(headline: Partial<Headline>): string | null | undefined {
  const { world, sink } = new ObservedRun()
    .to(10_000)
    .give({ type: 'node.kill', node: 0 })
    .to(10_500);
  const halt = { world, events: sink.events, given: [] };
  return checkHeadline(
    new Scene(world.shared.setup, halt, () => ({ ...NO_HEADLINE, ...headline })),
  );
}

const ofA = recordedPhases({ master: 0, winner: 3 });

test.each<[string, Partial<Headline>, string | null]>([
  ['all are up', { code: 'whole' }, 'A is not up'],
  [
    'no replica can replace it',
    { code: 'noMajority', failover: ofA },
    'A/1 replaces it within 30 s',
  ],
  ['it was replaced', { code: 'won', failover: ofA }, 'A/1 is not a running master'],
  ['it was suspected', { code: 'suspected', failover: ofA }, 'no node suspects the master'],
  [
    'it rejects writes',
    { code: 'minority', failover: recordedPhases({ master: 0, winner: 1 }) },
    null,
  ],
  [
    'it still accepts writes',
    { code: 'split', failover: recordedPhases({ master: 0, winner: 1 }) },
    "A replies to a write with 'MOVED'",
  ],
  ['it is dead, and no node has noticed', { code: 'deadUnnoticed', failover: ofA }, null],
  [
    'no node serves clients',
    { code: 'deadUnnoticed', failover: ofA, areAllMastersRejecting: true },
    '10923 slots are served',
  ],
])('a claim is checked: %s', (_, headline, why) => {
  expect(mistakeIn(headline)).toBe(why);
});
