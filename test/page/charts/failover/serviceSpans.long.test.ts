import { describe, expect, test } from 'vitest';
import { SECOND_US } from '../../../../src/model/base/timeUnits.ts';
import { serviceNow } from '../../../../src/page/charts/failover/serviceNow.ts';
import {
  serviceSpans,
  whatIfSpans,
  type ServiceFacts,
} from '../../../../src/page/charts/failover/serviceSpans.ts';
import { summarize } from '../../../../src/simulator/engine/index.ts';
import { unsafeWrites } from '../../../../src/simulator/engine/ledger/countWrites.ts';
import { expandSetup } from '../../../../src/model/formats/setup/expandSetup.ts';
import type { Availability, Outage } from '../../../../src/model/protocol/Availability.ts';
import type { UnsafePeriod } from '../../../../src/model/protocol/Writes.ts';
import { BUILT_IN_SCENARIOS } from '../../../../src/content/scenarios/builtInScenarios.ts';
import type { RecordedRun } from '../../../../tools/screen/evidence/RecordedRun.ts';
import { ObservedRun } from '../../../support/observedRun.ts';
import { drawFaultedCluster, pauseAt } from '../../../support/randomRuns.ts';
import { emptySummary } from '../../../support/emptySummary.ts';

function outage(shard: number, fromS: number, toS: number, isOver = true): Outage {
  const [fromUs, toUs] = [fromS * SECOND_US, toS * SECOND_US];
  return { shard, fromUs, toUs, isOver, phases: [{ fromUs, reason: 'down', node: 0, error: '' }] };
}

function unsafe(status: UnsafePeriod['status'], fromS: number, toS: number): UnsafePeriod {
  return { shard: 0, status, fromUs: fromS * SECOND_US, toUs: toS * SECOND_US };
}

/** A run of two shards at 20 s. */
function facts(fields: Partial<Availability>, periods: readonly UnsafePeriod[] = []): ServiceFacts {
  const available = { writes: [], reads: [], judgedBy: 'writes', outages: [] } as const;
  return {
    nowUs: 20 * SECOND_US,
    nodes: [],
    deployment: emptySummary.deployment,
    availability: { ...available, startupEndUs: [0, 0], completeFromUs: 0, ...fields },
    unsafeTimes: { periods, completeFromUs: 0 },
  };
}

function looksOf(summary: ServiceFacts, ...shards: readonly number[]): string {
  return serviceSpans(summary, new Set(shards))
    .map(({ look, fromUs }) => `${fromUs / SECOND_US} ${look}`)
    .join(', ');
}

test('each period gets the worst look that applies to one of the shards', () => {
  const summary = facts(
    { startupEndUs: [SECOND_US, 2 * SECOND_US], outages: [outage(0, 7, 9), outage(1, 8, 12)] },
    [unsafe('atRisk', 4, 8), unsafe('lost', 5, 6)],
  );

  expect(looksOf(summary, 0)).toBe(
    '0 starting, 1 served, 4 atRisk, 5 lost, 6 atRisk, 7 failing, 9 served',
  );
  expect(looksOf(summary, 1)).toBe('0 starting, 2 served, 8 failing, 12 served');
  expect(serviceSpans(summary, new Set([0, 1])).at(-2)).toMatchObject({
    fromUs: 7 * SECOND_US,
    toUs: 12 * SECOND_US,
    outage: outage(1, 8, 12),
  });
});

test('a state that has not ended is not followed by a served span', () => {
  expect(looksOf(facts({ startupEndUs: [-1, 0] }), 0, 1)).toBe('0 starting');
  expect(looksOf(facts({ outages: [outage(0, 20, 20, false)] }), 0)).toBe('0 served, 20 failing');
  expect(looksOf(facts({}, [unsafe('atRisk', 15, 19.99)]), 0)).toBe('0 served, 15 atRisk');
});

test('the time for which outages or writes have been forgotten is unknown', () => {
  const summary = facts({ completeFromUs: 5 * SECOND_US, outages: [outage(0, 2, 3)] });
  const unsafeTimes = { periods: [], completeFromUs: 8 * SECOND_US };

  expect(looksOf(summary, 0)).toBe('0 unknown, 2 failing, 3 unknown, 5 served');
  expect(looksOf({ ...summary, unsafeTimes }, 1)).toBe('0 unknown, 8 served');
});

test('a master without slots is not shown as served', () => {
  const { summary } = new ObservedRun({ topology: { emptyNodes: 1 } }).to(2_500);

  expect(looksOf(summary, 3)).toBe('0 unknown');
  expect(serviceNow(summary)).toEqual(['served', 'served', 'served']);
});

test('a what-if simulation that loses writes has no served span', () => {
  const looks = (newlyLost: number) =>
    whatIfSpans({ outages: [[0, 4]], newlyLost, newlyAtRisk: 0 }, 10).map(
      ({ fromUs, look }) => `${fromUs} ${look}`,
    );

  expect(looks(0)).toEqual(['0 unknown', '10 failing', '14 served']);
  expect(looks(1)).toEqual(['0 unknown', '10 failing', '14 unknown']);
});

test('lost writes are marked even if they form more groups than the summary lists', () => {
  const run = new ObservedRun({ topology: { masters: 5, replicasPerMaster: 0 } }).to(3_000);
  for (const node of [0, 1, 2, 3, 4]) run.kill(node);
  const { summary } = run.to(3_200);

  expect(summary.unsafeGroups).toHaveLength(3);
  for (const shard of [0, 1, 2, 3, 4]) expect(looksOf(summary, shard)).toContain('lost');
  expect(expectNoFalseHealth({ world: run.world, events: run.sink.events })).toBeGreaterThan(0);
});

/**
 * Compares the served spans with the outages, the startup and each unsafe write in the ledger.
 *
 * @returns the number of outages and unsafe writes that were compared
 */
function expectNoFalseHealth({ world, events }: Pick<RecordedRun, 'world' | 'events'>): number {
  const summary = summarize(world, events);
  const { outages, startupEndUs, judgedBy } = summary.availability;
  const writes = summary.ledger.acked === 0 ? [] : unsafeWrites(world);
  const all = [...summary.shards.keys()];
  for (const shards of [all, ...all.map((shard) => [shard])].map((list) => new Set(list))) {
    const spans = serviceSpans(summary, shards);
    const bad = [
      ...outages.map((one) => ({ ...one, toUs: one.isOver ? one.toUs : Infinity })),
      ...startupEndUs.map((endUs, shard) => ({
        shard,
        fromUs: 0,
        toUs: endUs < 0 ? Infinity : endUs,
      })),
      ...summary.availability[judgedBy].map(({ shard }) => ({
        shard,
        fromUs: summary.nowUs,
        toUs: Infinity,
      })),
      ...writes.map(({ node, atMs }) => ({
        shard: summary.nodes[node]?.originalShard ?? -1,
        fromUs: atMs * 1_000,
        toUs: (atMs + 1) * 1_000,
      })),
    ].filter(({ shard }) => shards.has(shard));
    const overlapping = spans.filter(
      ({ look, fromUs, toUs }) =>
        look === 'served' && bad.some((one) => one.fromUs < toUs && one.toUs > fromUs),
    );

    expect(overlapping).toEqual([]);
    expect([0, ...spans.map(({ toUs }) => toUs)]).toEqual([
      ...spans.map(({ fromUs }) => fromUs),
      Infinity,
    ]);
  }
  return outages.length + writes.length;
}

function countCompared(halts: Iterable<RecordedRun>): number {
  let compared = 0;
  for (const halt of halts) compared += expectNoFalseHealth(halt);
  return compared;
}

describe('no served span overlaps an outage, a startup or an unsafe write', () => {
  test('in random runs @costly', () => {
    const compared = [1, 2, 3, 4].map((seed) => {
      const run = drawFaultedCluster(seed);
      const moments = run.inputs.slice(0, 6).map(({ atUs }) => atUs + 3 * SECOND_US);
      return countCompared(pauseAt(run, moments));
    });

    expect(compared.filter((count) => count > 0).length).toBeGreaterThanOrEqual(2);
  });

  test.each(['minority', 'emptyRestart', 'watchdogWipe', 'powerAndFsync', 'splitWriters'])(
    'in the scenario %s',
    (name) => {
      const [choice] = BUILT_IN_SCENARIOS.find((one) => one.name === name)?.choices ?? [];
      if (choice === undefined) throw new Error(`there is no scenario ${name}`);
      const { setup: given, inputs } = choice;
      const setup = 'topology' in given ? expandSetup(given) : given;
      const lastUs = (inputs.at(-1)?.atUs ?? 0) + 8 * SECOND_US;
      const moments = [0.05, 0.4, 0.6, 0.8, 1].map((share) => Math.round(share * lastUs));

      expect(countCompared(pauseAt({ setup, inputs }, moments))).toBeGreaterThan(0);
    },
  );
});
