/**
 * Compares cluster operations with recordings: what the nodes log, in which order, and what the
 * clients see.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  cleanRuns,
  DEFAULT_SCENARIO,
  groupsOf,
  optionsError,
  runOperateTrial,
  valuesOf,
  type RecordedFile,
} from '../../tools/fidelity/fidelity.ts';
import type { OperateScenario } from '../../tools/fidelity/operate/runOperateTrial.ts';
import type { RecordedEvent } from '../../tools/fidelity/Recorded.ts';
import { median } from '../../tools/fidelity/stats.ts';

function recorded(name: string): ReturnType<typeof groupsOf> {
  const url = new URL(`recorded/${name}.json`, import.meta.url);
  const file = JSON.parse(readFileSync(url, 'utf8')) as RecordedFile;
  return groupsOf(name, file, cleanRuns(file));
}

type Group = ReturnType<typeof recorded>[number];

function trials({ options }: Group, count: number): ReturnType<typeof runOperateTrial>[] {
  const scenario = options.scenario as OperateScenario;
  return Array.from({ length: count }, (_, seed) => runOperateTrial(options, scenario, seed + 1));
}

const SEEDS = 12;

/** The order of one node's log events by first occurrence, as `a, then b` for each pair. */
function ordersOf(events: readonly RecordedEvent[], node: string): string[] {
  const own = events.filter(([, by, event]) => by === node && event.startsWith('l:'));
  const once = [...new Set(own.map(([, , event]) => event))];
  return once.flatMap((first, at) => once.slice(at + 1).map((then) => `${first}, then ${then}`));
}

describe.each(recorded('e_manual_nt1000').map((group) => [group.name, group] as const))(
  '%s',
  (_name, group) => {
    const ours = trials(group, SEEDS);

    test.each(['master', 'replica'])('the %s logs what real ones do, in their order', (role) => {
      const theirs = group.runs.flatMap((run) => {
        const node = (run as unknown as Readonly<Record<string, string>>)[role] ?? '';
        return ordersOf(run.events ?? [], node);
      });
      const known = new Set(theirs);
      const reversed = (order: string): string =>
        order.split(', then ').toReversed().join(', then ');
      const broken = ours
        .flatMap(({ facts, events }) => ordersOf(events, String(facts[role])))
        .filter((order) => known.has(reversed(order)) && !known.has(order));

      expect(known.size).toBeGreaterThan(5);
      expect(broken).toEqual([]);
    });

    test('every node has followed before the recorded ones would have', () => {
      const slowest = Math.max(...valuesOf(group.runs, 'all_views'));
      for (const { phases } of ours) expect(phases['all_views']).toBeLessThan(slowest + 40);
    });
  },
);

test('a plain manual failover loses no write, and the old master resumes from its offset', () => {
  const [plain] = recorded('e_manual_nt5000') as [Group];
  for (const { facts, phases } of trials(plain, SEEDS)) {
    expect(phases['lost_acked']).toBe(0);
    expect(facts['resync']).toBe('partial');
  }
});

test('the one replica that moves to an orphaned master has the smallest ID', () => {
  const runs = recorded('g_migration_nt1000').flatMap((group) => trials(group, 6));

  expect(runs).toHaveLength(12);
  expect(new Set(runs.map(({ facts }) => facts['migrated'])).size).toBe(2);
  for (const { facts } of runs)
    expect(facts).toMatchObject({ migrated: facts['smallestId'], nMigrations: 1 });
});

test('clients of a resharded cluster are redirected as often as in the recording', () => {
  const [group] = recorded('f_reshard_focus_kps10') as [Group];
  const [run] = trials(group, 1) as [ReturnType<typeof runOperateTrial>];
  const moved = median(valuesOf(group.runs, 'MOVED'));

  expect(run.facts).toMatchObject({ rc: 0, srcSlots: 5_461, keysSrcDst: [0, 5_000] });
  expect(Math.abs(Number(run.phases['MOVED']) - moved)).toBeLessThan(moved * 0.05);
  expect(run.phases['other']).toBe(0);
});

test.each([
  ['takeover', { masters: 1 }, '--scenario takeover needs --masters 2'],
  ['manual', { replicas: 0 }, '--scenario manual needs --replicas 1'],
  ['reshard', { slots: 5_462 }, '--slots is 5462; the first of 3 masters has 5461'],
  ['reshard', { replicas: 0, slots: 5_461 }, null],
] as const)('%s with %o is refused where it makes no sense', (scenario, options, problem) => {
  expect(optionsError({ ...DEFAULT_SCENARIO, ...options }, scenario)).toBe(problem);
});
