/**
 * Checks that the page's sentences about random runs are true, and that the checker detects false
 * ones.
 */
import { expect, test } from 'vitest';
import { checkWords, drawSpoken } from '../../../tools/sentences/checkWords.ts';
import { judge } from '../../../tools/sentences/judges.ts';
import { Scene } from '../../../tools/sentences/Scene.ts';
import type { Story } from '../../../src/analysis/story/story.ts';
import { NO_STORY } from '../../../src/analysis/story/story.ts';
import { recordedAnatomy } from '../../support/traceFixtures.ts';
import { WatchedRun } from '../../support/watchedRun.ts';

/** Enough seeds for two runs of each kind. */
const SEEDS = Array.from({ length: 12 }, (_, at) => 1 + at);

test.each(SEEDS)('no sentence is false, seed %i', { timeout: 60_000 }, (seed) => {
  // A replication stress run writes 10 MB per second, so its repeated what-if runs are left to `npm
  // run sim`.
  const diagnoses = drawSpoken(seed).setup.scenario !== 'strain';
  const { wrong, checked } = checkWords(seed, { halts: 4, diagnoses });
  expect(wrong).toEqual([]);
  expect(checked.length).toBeGreaterThan(0);
});

/** Seeds whose runs were once described incorrectly, each with a description of the bug. */
const SEEDS_TOLD_WRONGLY: readonly (readonly [number, string])[] = [
  [31, 'a master that was cut off had died since, and was said to take writes'],
  [105, 'a master that had just come back refused writes, and all was said to be well'],
  [127, 'the cut parted a master from its clients, too, who were said to write to it'],
  [194, 'a master was back, and the doubt of a Sentinel that had died stayed'],
  [203, 'a replica died whose master follows another one, and was said to serve on'],
  [
    1035,
    'a node that came back without its files no longer suspected a master, which was said to be suspected',
  ],
  [1140, 'a successor had handed back what it took, and was said to be followed still'],
  [1081, 'only a frozen node still doubted a master, which was said to be suspected'],
  [1452, 'a node doubted a master before it died, and none was said to know'],
  [1176, 'a successor had handed back by CLUSTER FAILOVER, and was said to be a second master'],
  [1370, 'a Sentinel died while the master refused writes, and the servers were said to go on'],
  [1583, 'clients wrote to a replica, whose reads succeeded, and all was said to be well'],
  [2210, 'one replica had a password, and its dead master was said to run'],
  [2252, 'one Sentinel found the master down, and none was said to'],
  [294, 'another failover was about to bring the majority back, and there was said to be none'],
  [235, 'a replica had all that its silent master had, and was said to be out of sync'],
  [434, 'a Sentinel in TILT judges nobody, and was said to take a slow master for failed'],
  [374, 'no replica was said to be good, as the Sentinel that was asked knew none'],
  [7_300_032, 'a master announced a wrong address, and all nodes were reported as up'],
];

test.each(SEEDS_TOLD_WRONGLY)(
  'no sentence is false in a regression run: seed %i, %s',
  { timeout: 60_000 },
  (seed) => {
    expect(checkWords(seed, { diagnoses: false }).wrong).toEqual([]);
  },
);

/** Checks a status line shown half a second after A is killed, before A/1 is promoted. */
function judged(story: Partial<Story>): string | null | undefined {
  const { world, sink } = new WatchedRun()
    .to(10_000)
    .give({ type: 'node.kill', node: 0 })
    .to(10_500);
  const halt = { world, events: sink.events, given: [] };
  return judge(new Scene(world.shared.setup, halt, () => ({ ...NO_STORY, ...story })));
}

const ofA = recordedAnatomy({ master: 0, winner: 3 });

test.each<[string, Partial<Story>, string | null]>([
  ['all are up', { code: 'whole' }, 'A is not up'],
  ['nobody can replace it', { code: 'noMajority', failover: ofA }, 'A/1 replaces it within 30 s'],
  ['it was replaced', { code: 'won', failover: ofA }, 'A/1 is no master that runs'],
  ['it was suspected', { code: 'suspected', failover: ofA }, 'no node suspects it'],
  [
    'it takes no writes',
    { code: 'minority', failover: recordedAnatomy({ master: 0, winner: 1 }) },
    null,
  ],
  [
    'it still takes writes',
    { code: 'split', failover: recordedAnatomy({ master: 0, winner: 1 }) },
    "A answers a write by 'MOVED'",
  ],
  ['it is dead, and nobody knows', { code: 'deadUnnoticed', failover: ofA }, null],
  [
    'nobody serves',
    { code: 'deadUnnoticed', failover: ofA, isNobodyServing: true },
    '10923 slots are served',
  ],
])('a claim is checked: %s', (_, story, why) => {
  expect(judged(story)).toBe(why);
});
