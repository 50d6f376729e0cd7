/** Checks that the headline's statements about random runs are true. */
import { expect, test } from 'vitest';
import { checkWords } from '../../../tools/screen/checkWords.ts';
import { drawHeadlineRun } from '../../../tools/simulation/drawHeadlineRun.ts';

/** Enough seeds for one run of each kind. The slow test has more. */
const SEEDS = Array.from({ length: 6 }, (_, at) => 1 + at);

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
  [7_300_010, 'a master was called irreplaceable although another Sentinel knew its replicas'],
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

test(
  'the diagnosis of a cluster that is still starting predicts when it will serve',
  { timeout: 60_000 },
  () => {
    const { wrong, checked } = checkWords(7_300_189);

    expect(wrong).toEqual([]);
    expect(checked).toContain('diagnosis');
  },
);
