/**
 * A small part of `npm run fidelity`, which compares a few dozen simulated runs with recordings of
 * real servers. The bounds follow from the statistical uncertainty of both samples, so they hold
 * for any seeds.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  cleanRuns,
  groupsOf,
  readingOf,
  runTrial,
  valuesOf,
  type Phases,
  type RecordedFile,
} from '../../tools/fidelity/fidelity.ts';
import { deviation, mean, median, medianHalfWidth } from '../../tools/fidelity/stats.ts';
import { sampleOf } from '../support/sampleOf.ts';

const TRIALS = 24;
const CONFIDENCE = 0.999;

type Group = ReturnType<typeof groupsOf>[number];

function recorded(name: string): readonly Group[] {
  const url = new URL(`recorded/${name}.json`, import.meta.url);
  const file = JSON.parse(readFileSync(url, 'utf8')) as RecordedFile;
  return groupsOf(name, file, cleanRuns(file));
}

const FIRST_SEED = 9_000;

/** Caches simulated runs, because several tests use the same ones. */
const known = new Map<string, readonly { phases: Phases }[]>();

function trials({ name, options }: Group): readonly { phases: Phases }[] {
  const ran =
    known.get(name) ??
    Array.from({ length: TRIALS }, (_, i) => ({ phases: runTrial(options, FIRST_SEED + i) }));
  known.set(name, ran);
  return ran;
}

const FAILOVERS = [
  'a_kill_3m1r_nt1000',
  'a_drop_3m1r_nt2000',
  'a_kill_wan25ms_3m1r_nt2000',
  'b_kill_spread_3m2r_nt2000',
];

const WATCHED = ['j_sentinel_kill_3s2r_da1000', 'j_sentinel_stop_3s2r_da1000'];

const OPERATED = ['e_manual_nt1000', 'e_takeover_majority_dead_nt2000', 'g_migration_nt1000'];

test.each([...FAILOVERS, ...sampleOf([...WATCHED, ...OPERATED], 1)])(
  'phases of %s agree with the recording',
  (name) => {
    for (const group of recorded(name)) expect(phasesApart(group)).toEqual([]);
  },
);

/** The phases whose medians differ by more than their combined uncertainty. */
function phasesApart(group: Group): string[] {
  const runs = trials(group);
  const apart: string[] = [];
  for (const phase of Object.keys(runs[0]?.phases ?? {})) {
    const theirs = valuesOf(group.runs, phase);
    const reading = readingOf(phase);
    if (reading === 'machine' || reading === 'count' || theirs.length === 0) continue;
    const ours = valuesOf(runs, phase);
    const uncertainty = medianHalfWidth(theirs, CONFIDENCE) + medianHalfWidth(ours, CONFIDENCE);
    const bound = Math.max(20, median(theirs) * 0.05) + uncertainty;
    const difference = Math.abs(median(ours) - median(theirs));
    if (difference > bound) apart.push(`${phase}: ${difference} of ${bound}`);
  }
  return apart;
}

/**
 * The median of one recording is uncertain by 20 %. The mean of all recordings, as a fraction of
 * the node timeout, is known to 6 %, so this test detects a phase that is consistently 10 % early
 * or late.
 */
test.each([
  'pfail_first',
  'pfail_last_master',
  'fail_first',
  'election_sched',
  'election_start',
  'promoted',
])('%s takes as long as in all recordings combined', (phase) => {
  const groups = FAILOVERS.flatMap(recorded).map((group) => ({
    theirs: sharesOf(group.runs, phase, group),
    ours: sharesOf(trials(group), phase, group),
  }));
  const runs = groups.reduce((sum, { theirs }) => sum + theirs.length, 0);
  let difference = 0;
  let variance = 0;
  for (const { theirs, ours } of groups) {
    const weight = theirs.length / runs;
    difference += weight * (mean(ours) - mean(theirs));
    variance += weight ** 2 * (varianceOfMean(ours) + varianceOfMean(theirs));
  }
  expect(Math.abs(difference)).toBeLessThan(QUANTILE_999 * Math.sqrt(variance));
});

/** The two-sided 99.9 % quantile of the normal distribution. */
const QUANTILE_999 = 3.291;

function sharesOf(
  runs: readonly { phases: Phases }[],
  phase: string,
  { options }: Group,
): number[] {
  return valuesOf(runs, phase).map((ms) => ms / options.nodeTimeoutMs);
}

function varianceOfMean(values: readonly number[]): number {
  return deviation(values) ** 2 / values.length;
}

test.each(['a_kill_3m1r_nt1000', 'a_kill_wan25ms_3m1r_nt2000'])(
  'every trial of %s has one winner, elected by a majority, and never before its delay',
  (name) => {
    for (const { phases } of recorded(name).flatMap(trials)) {
      const {
        promoted,
        election_start: started,
        election_sched: scheduled,
        election_delay: delay,
      } = phases;
      expect(phases['votes_n']).toBe(2);
      expect(phases['elections']).toBe(1);
      expect(delay).toBeGreaterThanOrEqual(500);
      expect(delay).toBeLessThan(1000);
      expect(Number(started) - Number(scheduled)).toBeGreaterThanOrEqual(Number(delay) - 1);
      expect(Number(promoted)).toBeGreaterThanOrEqual(Number(started));
    }
  },
);

test('a minority master keeps no write that it acknowledged during the partition', () => {
  const [group] = recorded('d_minority_3m_nt1000');
  if (group === undefined) throw new Error('the recording is missing');
  for (let seed = 1; seed <= 4; seed++) {
    const phases = runTrial(group.options, seed);
    expect(phases['lost_acked_before_cut']).toBe(0);
    expect(phases['acked_after_heal_by_old']).toBe(0);
    expect(phases['lost_share']).toBeGreaterThan(0.99);
  }
});
