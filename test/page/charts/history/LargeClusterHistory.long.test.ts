import { describe, expect, test } from 'vitest';
import { groupLargeCluster } from '../../../../src/page/charts/large/groupLargeCluster.ts';
import { mastersThat } from '../../../../src/page/charts/large/slotShares.ts';
import { clusterStatusOf } from '../../../../src/page/charts/large/clusterStatusOf.ts';
import {
  countAt,
  LargeClusterHistory,
  stuckAt,
} from '../../../../src/page/charts/history/LargeClusterHistory.ts';
import { stackCounts } from '../../../../src/page/charts/history/stackCounts.ts';
import { waveStats } from '../../../../src/page/charts/history/waveStats.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { readFrame } from '../../../../src/model/protocol/Frame.ts';
import type { TimedInput } from '../../../../src/model/protocol/WorldInput.ts';
import { HostBench } from '../../../support/hostBench.ts';
import { S, TracedLargeCluster } from '../../../support/TracedLargeCluster.ts';

describe('a site is partitioned, and a master whose replica is in it fails', () => {
  const run = TracedLargeCluster.cutAndKilled();
  const { history } = run;
  const served = (site: number, atUs: number): readonly number[] =>
    history.sites[site - 1]?.served.map((track) => countAt(track, atUs)) ?? [];

  test('a takeover is a shard of one site that is now served from another', () => {
    expect([1, 2, 3].map((site) => served(site, 9 * S))).toEqual([
      [10, 0, 0],
      [0, 10, 0],
      [0, 0, 10],
    ]);
    expect(served(1, 20.5 * S)).toEqual([10, 0, 3]);
    expect(served(2, 20.5 * S)).toEqual([0, 9, 0]);
    expect(served(3, 20.5 * S)).toEqual([0, 0, 0]);
    expect(history.waiting.map((track) => countAt(track, 20.5 * S))).toEqual([0, 0, 7]);
  });

  test('partitioned masters accept writes until they detect the partition', () => {
    const { unaware, minority } = history.sites[2] ?? {};
    const at = (atUs: number) => [unaware, minority].map((track) => track && countAt(track, atUs));

    expect([at(9 * S), at(12 * S), at(16 * S)]).toEqual([
      [0, 0],
      [10, 0],
      [0, 10],
    ]);
  });

  test('masters that cannot fail over are listed with their slots', () => {
    expect(stuckAt(history, 9 * S)).toBeNull();
    expect(stuckAt(history, 30 * S)).toEqual({ masters: [run.made.node('B')], slots: 546 });
  });

  test('a wave of failovers reports its progress at each time', () => {
    const at = (atUs: number) => waveStats(history.losses.waves, atUs);

    expect(at(9 * S)).toBeNull();
    expect(at(12 * S)).toMatchObject({ detect: { count: 0 }, replace: { count: 0 }, perSecond: 0 });
    expect(at(20.5 * S)).toMatchObject({ replace: { count: 3 }, perSecond: 1 });
    expect(at(40 * S)).toMatchObject({
      detect: { count: 11, leastUs: 5 * S, mostUs: 6 * S },
      agree: { count: 11, leastUs: S, mostUs: 2 * S },
      replace: { count: 10 },
      open: [run.made.node('B')],
      lastEndUs: 27 * S,
    });
  });
});

test('a failure after the last election starts a new wave, and a master that returns does not count as replaced', () => {
  const run = TracedLargeCluster.cutAndKilled();
  run.add(50 * S, 'fault.pause', 'A').add(51 * S, 'fault.resume', 'A');

  expect(waveStats(run.history.losses.waves, 60 * S)).toMatchObject({
    masters: [run.made.node('A')],
    returned: 1,
    replace: { count: 0 },
  });
});

test('an outage narrower than a pixel is drawn one pixel wide', () => {
  const run = new TracedLargeCluster();
  run.add(500 * S, 'fault.pause', 'A').add(500.2 * S, 'fault.resume', 'A');
  const space = { view: { fromUs: 0, toUs: 1_000 * S }, widthPx: 100, headUs: 900 * S };

  const steps = stackCounts(run.history.waiting, space);

  expect(steps.map(({ counts }) => counts[0])).toEqual([0, 1, 0]);
  expect(steps.at(-1)?.x1).toBe(90);
});

test('a run whose first events were dropped continues from the state in a frame', () => {
  const { made, setup } = new TracedLargeCluster();
  made.kill(made.node('A'), made.node('D')).elect(made.node('D/1'));
  const history = new LargeClusterHistory(setup, made.cluster);

  history.resume({ atUs: 30 * S, fields: made.fields, cuts: [], replaced: [] });

  const waiting = history.waiting[0];
  expect([29 * S, 31 * S].map((atUs) => waiting && countAt(waiting, atUs))).toEqual([0, 1]);
  expect(history.losses.waves).toEqual([]);
});

test("the history built from a run's trace matches its frames @costly", () => {
  const { made } = new TracedLargeCluster(15);
  const setup = { ...made.setup, config: { ...made.setup.config, ...QUICK } };
  const [from, to] = [made.site(3), [...made.site(1), ...made.site(2)]];
  const inputs: readonly TimedInput[] = [
    { atUs: 4 * S, input: { type: 'link.cut', from, to, ways: 'both', clients: false } },
    { atUs: 4 * S, input: { type: 'node.kill', node: made.node('B') } },
    { atUs: 16 * S, input: { type: 'link.heal', fault: 'all' } },
  ];
  const bench = new HostBench(engineApi);
  const { summary } = bench.get('run.open', { setup, inputs, atUs: 0 });
  const cluster = groupLargeCluster(setup, summary);

  const shown = [3, 5, 15, 26].map((seconds) => {
    bench.get('transport.seek', { atUs: seconds * S });
    bench.wait(200);
    const { nodes } = readFrame(bench.events('frame').at(-1)?.buffer ?? new ArrayBuffer(0));
    const { shards } = clusterStatusOf(cluster, nodes, bench.events('summary').at(-1) ?? summary);
    const counts = (['served', 'waits'] as const).map((one) => mastersThat(one, shards).length);
    return { seconds, counts, stuck: mastersThat('stuck', shards) };
  });
  const history = new LargeClusterHistory(setup, cluster);
  for (const { events } of bench.events('trace')) for (const one of events) history.take(one);
  history.evaluate();

  const traced = shown.map(({ seconds }) => ({
    seconds,
    counts: [history.sites.flatMap(({ served }) => served), history.waiting].map((tracks) =>
      tracks.reduce((sum, track) => sum + countAt(track, seconds * S), 0),
    ),
    stuck: stuckAt(history, seconds * S)?.masters ?? [],
  }));
  expect(traced).toEqual(shown);
  expect(shown[1]).toMatchObject({ counts: [9, 5], stuck: [made.node('B')] });
  expect(shown[2]?.counts[0]).toBeGreaterThan(9);
});

const QUICK = {
  'cluster-node-timeout': '2000',
  'cluster-require-full-coverage': 'no',
  'repl-diskless-sync-delay': '0',
};
