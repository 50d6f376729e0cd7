/**
 * Compares the events that Sentinels publish during a failover with recordings. Their text and
 * order must match.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  DEFAULT_SCENARIO,
  runSentinelTrial,
  type RecordedFile,
} from '../../tools/fidelity/fidelity.ts';
import type { RecordedEvent } from '../../tools/fidelity/Recorded.ts';

const FILES = [
  ['j_sentinel_kill_3s2r_da1000', 'sentinel-kill', 1_000],
  ['j_sentinel_kill_3s2r_da5000', 'sentinel-kill', 5_000],
  ['j_sentinel_stop_3s2r_da1000', 'sentinel-stop', 1_000],
] as const;
const SEEDS = 12;

/** One Sentinel's events in a run. */
interface Feed {
  readonly isLeader: boolean;
  readonly lines: readonly string[];
}

function trial(scenario: 'sentinel-kill' | 'sentinel-stop', downAfterMs: number, seed: number) {
  const options = { ...DEFAULT_SCENARIO, scenario, masters: 1, replicas: 2, downAfterMs };
  return runSentinelTrial(options, scenario, seed);
}

/**
 * The event feeds of a run with one failover, with nodes named by role: L is the leader, P the
 * promoted replica and O the other replica.
 */
function feedsOf(events: readonly RecordedEvent[]): Feed[] {
  const published = events.filter(([, , event]) => event.startsWith('s:'));
  const find = (event: string): RecordedEvent | undefined =>
    published.find(([, , entry]) => entry === `s:${event}`);
  if (published.filter(([, , event]) => event === 's:+try-failover').length !== 1) return [];
  const leader = find('+elected-leader')?.[1] ?? '';
  const promoted = find('+promoted-slave')?.[3]?.split(' ')[1] ?? '';
  const line = ([, , event, text = '']: RecordedEvent): string =>
    `${event.slice(2)} ${text.replace(/ #quorum.*/, '')}`
      .replaceAll(promoted, 'P')
      .replace(/\bR\d/, 'O')
      .replace(leader, 'L');
  return ['S1', 'S2', 'S3'].map((name) => ({
    isLeader: name === leader,
    lines: published.filter(([, by]) => by === name).map(line),
  }));
}

const recorded = FILES.flatMap(([name]) => {
  const url = new URL(`recorded/${name}.json`, import.meta.url);
  const { runs } = JSON.parse(readFileSync(url, 'utf8')) as RecordedFile;
  return runs.flatMap(({ events = [] }) => feedsOf(events));
});
const simulated = FILES.flatMap(([, scenario, downAfterMs]) =>
  Array.from({ length: SEEDS }, (_, at) => trial(scenario, downAfterMs, at + 1)).flatMap(
    ({ events }) => feedsOf(events),
  ),
);

function byRole(feeds: readonly Feed[], isLeader: boolean): (readonly string[])[] {
  return feeds.filter((feed) => feed.isLeader === isLeader).map(({ lines }) => lines);
}

/** Returns `a, then b` for every pair of distinct lines, ordered by their first occurrence. */
function ordersOf(lines: readonly string[]): string[] {
  const once = [...new Set(lines)];
  return once.flatMap((first, at) => once.slice(at + 1).map((then) => `${first}, then ${then}`));
}

describe.each([
  ['leader', true],
  ['others', false],
])('the feed of the %s', (_name, isLeader) => {
  const [theirs, ours] = [byRole(recorded, isLeader), byRole(simulated, isLeader)];

  test('has the lines of the recorded ones, and no others', () => {
    const linesOf = (feeds: typeof ours): string[] => [...new Set(feeds.flat())].toSorted();
    // A Sentinel may learn of the new master from the other non-leader Sentinel first, although
    // this happened in no recorded run.
    const isDefault = (line: string): boolean => !/config-update-from sentinel S/.test(line);

    expect(linesOf(ours).filter(isDefault)).toEqual(linesOf(theirs));
  });

  test('keeps each order that all recorded ones share', () => {
    const known = new Set(theirs.flatMap(ordersOf));
    const reversed = (order: string): string => order.split(', then ').toReversed().join(', then ');
    const shared = new Set([...known].filter((order) => !known.has(reversed(order))));
    const broken = ours.flatMap(ordersOf).filter((order) => shared.has(reversed(order)));

    expect(shared.size).toBeGreaterThan(80);
    expect(broken).toEqual([]);
  });
});

test('the leader mostly takes back +odown while it reconfigures replicas', () => {
  const shareOf = (feeds: readonly Feed[]): number => {
    const leaders = byRole(feeds, true);
    return leaders.filter((lines) => lines.includes('-odown master M')).length / leaders.length;
  };

  expect(shareOf(recorded)).toBeGreaterThan(0.7);
  expect(shareOf(simulated)).toBeGreaterThan(0.7);
});

test('with down-after 1000 some failovers are followed by another one, of a healthy master', () => {
  for (let seed = 70; seed < 170; seed++) {
    const { events, phases } = trial('sentinel-kill', 1_000, seed);
    if (phases['tries'] !== 2) continue;
    const second = events.findLastIndex(([, , event]) => event === 's:+try-failover');
    const [atMs, by] = events[second] ?? [];
    const tick = events.filter(([ms, name]) => ms === atMs && name === by);

    expect(tick.slice(0, 5).map(([, , event, text]) => `${event} ${text}`)).toEqual([
      expect.stringMatching(/^s:\+sdown master R[12]$/),
      expect.stringMatching(/^s:\+odown master R[12] #quorum [23]\/2$/),
      's:+new-epoch 2',
      expect.stringMatching(/^s:\+try-failover master R[12]$/),
      `s:+vote-for-leader ${by} 2`,
    ]);
    return;
  }
  throw new Error(
    'the case did not occur in a hundred runs, but it did in one of eight recorded runs',
  );
});

test('a partitioned master keeps no write that it acknowledged meanwhile', () => {
  const options = { ...DEFAULT_SCENARIO, masters: 1, replicas: 2, minReplicas: 1, maxLag: 2 };
  const { phases } = runSentinelTrial(options, 'sentinel-split', 1);

  expect(phases['acked_after_cut']).toBeGreaterThan(1_000);
  expect(phases['lost_share']).toBe(1);
  expect(phases['convert_to_slave_after_heal']).toBeGreaterThan(10_000);
});
