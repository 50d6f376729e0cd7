/** The same seed and inputs must produce the same state, however the run reaches it. */
import { describe, expect, test } from 'vitest';
import { createRandomStreams, nextBelow } from '../../src/model/base/random.ts';
import { SECOND_US as S } from '../../src/model/base/timeUnits.ts';
import { engineApi } from '../../src/simulator/engine/engineApi.ts';
import type { RunSetup } from '../../src/model/protocol/RunSetup.ts';
import type { TimedInput } from '../../src/model/protocol/WorldInput.ts';
import { expandSetup } from '../../src/model/formats/setup/expandSetup.ts';
import { SCRIPTED_SCENARIOS } from '../../src/content/scenarios/scripted.ts';
import { HostBench } from '../support/hostBench.ts';
import { DEFAULT_RUN } from '../support/defaultRun.ts';
import { drawFaultedCluster } from '../support/randomRuns.ts';
import { sampleOf } from '../support/sampleOf.ts';

const END_US = 16 * S;

/**
 * A mix of inputs: kill, restart, pause, power failure, partitions, commands and a workload change.
 */
const STORMY: readonly TimedInput[] = [
  { atUs: 2_500_000, input: consoleInput(1, 'SET', 'user:1', 'x') },
  { atUs: 3_000_001, input: { type: 'node.kill', node: 0 } },
  { atUs: 4_200_000, input: { type: 'link.slow', from: [1], to: [2, 5], addedUs: 30_000 } },
  {
    atUs: 6_000_000,
    input: { type: 'link.cut', from: [1], to: [2, 3], ways: 'one', clients: false },
  },
  { atUs: 8_100_000, input: { type: 'node.restart', node: 0, files: 'lost' } },
  { atUs: 8_100_000, input: { type: 'node.pause', node: 2 } },
  { atUs: 9_000_000, input: { type: 'link.heal', fault: 'all' } },
  { atUs: 9_300_000, input: { type: 'host.powerCut', node: 4 } },
  { atUs: 11_000_000, input: { type: 'node.resume', node: 2 } },
  { atUs: 12_000_000, input: { type: 'host.powerOn', node: 4 } },
  { atUs: 12_500_000, input: consoleInput(5, 'CLUSTER', 'NODES') },
  {
    atUs: 14_000_000,
    input: { type: 'link.lossy', from: [3], to: [1, 2], lossPermille: 200 },
  },
  {
    atUs: 15_000_000,
    input: { type: 'workload.set', workload: { ...DEFAULT_RUN.workload, pipeline: 5 } },
  },
];

function consoleInput(node: number, ...argv: string[]): TimedInput['input'] {
  return { type: 'console.command', console: 0, node, argv, follow: true };
}

function open(setup: RunSetup = DEFAULT_RUN, inputs = STORMY): HostBench {
  const bench = new HostBench(engineApi);
  bench.get('run.open', { setup, inputs, atUs: 0 });
  return bench;
}

function hashAt(bench: HostBench, atUs: number): string {
  bench.get('transport.seek', { atUs });
  return bench.get('run.hash', null);
}

describe('the state at a moment', () => {
  const straight = hashAt(open(), END_US);

  test('is the same the second time', () => {
    expect(hashAt(open(), END_US)).toBe(straight);
  });

  test('differs for another seed and without one input @costly', () => {
    expect(hashAt(open({ ...DEFAULT_RUN, seed: 43 }), END_US)).not.toBe(straight);
    expect(hashAt(open(DEFAULT_RUN, STORMY.slice(1)), END_US)).not.toBe(straight);
  });

  test('is the same through stops at random moments, forward and back @costly', () => {
    const bench = open();
    // A slow machine needs many time slices and therefore makes many checkpoints.
    bench.lookMs = 5;
    const random = createRandomStreams(7);
    const moments = Array.from({ length: 8 }, () => nextBelow(random, 0, END_US));
    const hashes = moments.map((atUs) => hashAt(bench, atUs));
    expect(hashAt(bench, END_US)).toBe(straight);
    const checkpoints = bench.host.session?.run.branch.checkpoints.count ?? 0;

    expect(checkpoints).toBeGreaterThan(2);
    const forward = open();
    for (const atUs of moments.toSorted((a, b) => a - b))
      expect(hashAt(forward, atUs)).toBe(hashes[moments.indexOf(atUs)]);
  });

  test.each([
    [0.37, 0.3],
    [20, 0.05],
    [0, 1.5],
  ])('is the same at speed %d on a machine whose clock steps %d ms', (speed, lookMs) => {
    const bench = open();
    bench.lookMs = lookMs;
    bench.get('transport.speed', { speed });
    bench.get('transport.play', null);
    bench.wait(200);
    bench.get('transport.pause', null);

    expect(bench.host.session?.run.nowUs).toBeGreaterThan(10_000);
    expect(hashAt(bench, END_US)).toBe(straight);
  });

  test('is the same with every view subscribed @costly', () => {
    const bench = open();
    bench.send('view.subscribe', { beliefs: true, slots: true, packets: true, seenBy: 1 });
    const topics = ['overview', 'clusterNodes', 'info', 'config', 'log', 'replication', 'keys'];
    for (let atUs = S; atUs <= END_US; atUs += S) {
      bench.get('transport.seek', { atUs });
      bench.wait(200);
      for (let node = 0; node < 6; node++)
        for (const topic of topics) bench.get('inspect.node', { node, topic } as never);
      bench.get('inspect.slot', { key: 'user:1', seenBy: (atUs / S) % 6 });
    }

    expect(bench.events('frame').length).toBeGreaterThan(15);
    expect(bench.events('summary').length).toBeGreaterThan(15);
    expect(bench.get('run.hash', null)).toBe(straight);
  });

  test('is the same stepped by events, messages and ticks, back and forth @costly', () => {
    const bench = open();
    bench.get('transport.seek', { atUs: 5 * S });
    for (const by of ['event', 'message', 'tick'] as const) {
      for (let i = 0; i < 4; i++) bench.get('transport.step', { by, back: false });
      const there = bench.get('run.hash', null);
      bench.get('transport.step', { by, back: true });
      bench.get('transport.step', { by, back: false });
      expect(bench.get('run.hash', null)).toBe(there);
    }

    expect(hashAt(bench, END_US)).toBe(straight);
  });

  test('is the same after another branch was looked at @costly', () => {
    const bench = open();
    hashAt(bench, END_US);
    hashAt(bench, 7 * S);
    bench.get('input.give', { type: 'node.kill', node: 5 });
    expect(hashAt(bench, END_US)).not.toBe(straight);
    bench.get('branch.switch', { branch: 0 });

    expect(bench.get('run.hash', null)).toBe(straight);
  });

  test('is the same in a run reopened by its link @costly', () => {
    const bench = open();
    hashAt(bench, END_US);
    const link = bench.get('run.link', null);
    const reopened = new HostBench(engineApi);

    expect(link.length).toBeLessThan(2_000);
    expect(reopened.get('run.openLink', { link })).toMatchObject({ shared: { isSameState: true } });
    expect(reopened.get('run.hash', null)).toBe(straight);
  });
});

describe('a branch made in the past', () => {
  /** No event occurs in the 200 µs after this time. */
  const FORK_US = 5_000_122;

  test.each([1, 50, 200])(
    'reopens by its link to the same state, also if %i µs after the fork were seen and empty',
    (emptyUs) => {
      const bench = open(DEFAULT_RUN, []);
      hashAt(bench, FORK_US + emptyUs);
      hashAt(bench, FORK_US);
      bench.get('input.give', { type: 'node.kill', node: 1 });
      hashAt(bench, 6 * S);
      const link = bench.get('run.link', null);

      expect(open().get('run.openLink', { link })).toMatchObject({ shared: { isSameState: true } });
    },
  );

  test('holds nothing of what was done on the branch it left', () => {
    const bench = open(DEFAULT_RUN, []);
    hashAt(bench, FORK_US + 1);
    bench.get('input.give', { type: 'node.kill', node: 0 });
    bench.host.session?.run.checkpoint();
    hashAt(bench, FORK_US);
    bench.get('input.give', { type: 'node.kill', node: 1 });
    hashAt(bench, 9 * S);
    const later = hashAt(bench, 6 * S);

    expect(later).toBe(
      hashAt(open(DEFAULT_RUN, [{ atUs: FORK_US, input: { type: 'node.kill', node: 1 } }]), 6 * S),
    );
  });
});

test.each(sampleOf([1, 2, 3, 4, 5, 6], 2))(
  'going back, acting, and reopening by link lead to the same state, seed %i @costly',
  (seed) => {
    const { setup, inputs } = drawFaultedCluster(seed);
    const bench = open(setup, inputs);
    const random = createRandomStreams(seed);
    const below = (bound: number): number => nextBelow(random, 0, bound);
    for (let round = 0; round < 3; round++) {
      const forkUs = S + below(6 * S);
      // Seek far ahead, and also by so little that there may be no event in between.
      for (const aheadUs of [below(3 * S), below(300), 0])
        bench.get('transport.seek', { atUs: forkUs + aheadUs });
      if (below(2) === 0) bench.host.session?.run.checkpoint();
      bench.ask('input.give', { type: below(2) === 0 ? 'node.kill' : 'node.pause', node: 0 });
      bench.get('transport.seek', { atUs: forkUs + below(2 * S) });
    }
    const there = bench.get('run.hash', null);
    const reopened = new HostBench(engineApi);

    expect(reopened.get('run.openLink', { link: bench.get('run.link', null) })).toMatchObject({
      shared: { isSameState: true },
    });
    expect(reopened.get('run.hash', null)).toBe(there);
  },
);

test.each(
  sampleOf(
    SCRIPTED_SCENARIOS.map((one) => [one.setup.scenario, one] as const),
    2,
  ),
)('the trace of %s is the same through checkpoints @costly', (_, { setup, inputs }) => {
  const traceOf = (lookMs: number): unknown => {
    const bench = open(expandSetup(setup), inputs);
    bench.lookMs = lookMs;
    bench.get('transport.seek', { atUs: 10 * S });
    bench.get('transport.seek', { atUs: 4 * S });
    bench.get('transport.seek', { atUs: END_US });
    return bench.events('trace').flatMap((one) => one.events);
  };

  expect(traceOf(5)).toEqual(traceOf(0));
});
