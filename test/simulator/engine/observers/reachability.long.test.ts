/** The engine's report of the network, compared with packets, and as each view shows it. */
import * as fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { clusterStatusOf } from '../../../../src/page/charts/large/clusterStatusOf.ts';
import { groupLargeCluster } from '../../../../src/page/charts/large/groupLargeCluster.ts';
import { giveInput } from '../../../../src/simulator/engine/index.ts';
import { CLIENTS } from '../../../../src/simulator/engine/kernel/Process.ts';
import { reachabilityOf } from '../../../../src/simulator/engine/observers/reachability.ts';
import { expandSetup } from '../../../../src/model/formats/setup/expandSetup.ts';
import { obstacleOf } from '../../../../src/model/protocol/failover/Obstacle.ts';
import {
  drops,
  faultsOn,
  sidesAmong,
} from '../../../../src/model/protocol/network/Reachability.ts';
import { TracedNetwork } from '../../../../src/model/protocol/network/TracedNetwork.ts';
import type { RunSetup } from '../../../../src/model/protocol/RunSetup.ts';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import { SENTINEL_SETUP } from '../../../../src/model/formats/setup/sentinelSetup.ts';
import { deliversPacket } from '../../../../tools/screen/evidence/deliversPacket.ts';
import { modelOf } from '../../../support/cardsOf.ts';
import { textOf } from '../../../support/headlineOf.ts';
import { ObservedRun } from '../../../support/observedRun.ts';
import { frameOf } from '../../../support/runScene.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';

beforeAll(startWords);

const NODES = [0, 1, 2, 3, 4, 5];
const CLUSTER = expandSetup(DEFAULT_SETUP);

function runOn(setup: RunSetup, hosts: readonly number[]): ObservedRun {
  const processes = setup.processes.map((one, node) => ({ ...one, host: hosts[node] ?? node }));
  return new ObservedRun({ setup: { ...setup, processes } });
}

function isolate(run: ObservedRun, ...from: readonly number[]): ObservedRun {
  const to = NODES.filter((node) => !from.includes(node));
  return run.give({ type: 'link.cut', from, to, ways: 'both', clients: false });
}

const pairs = (ask: (a: number, b: number) => boolean) =>
  NODES.map((a) => NODES.map((b) => ask(a, b)));

test('for any machines, cuts and heals, the report and the trace agree with real packets', async () => {
  const perNode = (max: number) => fc.array(fc.nat(max), { minLength: 6, maxLength: 6 });
  const cut = fc.record({
    ends: fc.oneof(perNode(1), perNode(2)),
    ways: fc.constantFrom('both', 'both', 'one'),
    clients: fc.boolean(),
    plane: fc.constantFrom(undefined, undefined, 'bus', 'data'),
    healed: fc.nat(8),
  });
  await fc.assert(
    fc.property(perNode(5), fc.array(cut, { maxLength: 4 }), (hosts, cuts) => {
      const { world, sink } = runOn(CLUSTER, hosts);
      for (const { ends, ways, clients, plane, healed } of cuts) {
        const [from = [], to = []] = [0, 1].map((end) => NODES.filter((one) => ends[one] === end));
        giveInput(world, { type: 'link.cut', from, to, ways, clients, ...(plane && { plane }) });
        reachabilityOf(world);
        giveInput(world, { type: 'link.heal', fault: healed });
      }
      const report = reachabilityOf(world);
      const traced = new TracedNetwork(hosts);
      for (const event of sink.events) traced.take(event);

      for (const plane of ['bus', 'data'] as const) {
        const lost = pairs((a, b) => !deliversPacket(world, a, b, plane));
        expect(pairs((a, b) => drops(report, a, b, plane))).toEqual(lost);
        expect(pairs((a, b) => drops(traced.reachability, a, b, plane))).toEqual(lost);
        expect(
          pairs((a, b) => faultsOn(report, a, b).some((one) => (one.plane ?? plane) === plane)),
        ).toEqual(lost);
      }
      expect(new Set(report.cutFromClients)).toEqual(
        new Set(NODES.filter((node) => !deliversPacket(world, node, CLIENTS, 'data'))),
      );
      const passes = pairs(
        (a, b) => deliversPacket(world, a, b, 'bus') || deliversPacket(world, a, b, 'data'),
      );
      for (const side of sidesAmong(report, NODES)) {
        const reached = new Set(side.slice(0, 1));
        for (const a of reached)
          for (const b of NODES) if (passes[a]?.[b] || passes[b]?.[a]) reached.add(b);
        expect(new Set(side)).toEqual(reached);
      }
    }),
    { numRuns: 150 },
  );
});

test.each([[[0]], [[3]], [[0, 3]]])(
  'isolating %j of a machine with A and A/1 blocks the failover in every view',
  (from) => {
    const run = isolate(runOn(CLUSTER, [0, 1, 2, 0]).to(4_000), ...from).to(4_100);
    const { summary, world } = run;
    const cluster = groupLargeCluster(world.shared.setup, summary);

    expect(summary.failovers.map(obstacleOf)).toEqual(['apart']);
    // The history of a large cluster has no failover records.
    for (const episodes of [summary.episodes, []])
      expect(
        clusterStatusOf(cluster, frameOf(run).nodes, { ...summary, episodes }).shards[0],
      ).toMatchObject({ availability: 'stuck', reason: 'apart' });
    expect(modelOf(run).bands.map(({ nodes }) => nodes)).toEqual([
      [1, 2, 4, 5],
      [0, 3],
    ]);
    expect(textOf(run)).toContain('A/1 cannot replace master A until it can reach a majority');
  },
);

test('isolating a Sentinel on the master’s machine has the headline of isolating the master', () => {
  const [ofMaster, ofSentinel] = [0, 3].map((node) =>
    textOf(isolate(runOn(expandSetup(SENTINEL_SETUP), [0, 1, 2, 0]).to(6_000), node).to(14_000)),
  );

  expect(ofSentinel).toContain('A stays a master at least until the partition heals');
  expect(ofSentinel).toBe(ofMaster);
});

test('a partition between nodes that share the bridge’s address has bands and a broken link', () => {
  const live = { ip: '127.0.0.1', firstPort: 30_001, startWallUs: 0 };
  const run = new ObservedRun({ setup: expandSetup({ ...DEFAULT_SETUP, live }) }).to(3_000);
  const { bands, links } = modelOf(isolate(run, 0, 4));

  expect(bands.map(({ nodes }) => nodes)).toEqual([
    [1, 2, 3, 5],
    [0, 4],
  ]);
  expect(links.filter(({ kind }) => kind === 'replication').map(({ state }) => state)).toEqual([
    'broken',
    'broken',
    'up',
  ]);
});

test('a master whose vote is about to elect another voter is not called irreplaceable', () => {
  const run = isolate(runOn(CLUSTER, NODES).to(4_000), 1).to(6_000);
  const hasVoted = () =>
    run.sink.events.some(({ kind, node }) => kind === 'failover.voted' && node === 0);
  const exposed = () => run.summary.exposed.flatMap(({ masters }) => masters);
  expect(exposed()).toContain(0);
  for (let ms = 6_000; ms < 12_000 && !hasVoted(); ms += 0.125) run.to(ms);

  expect(run.summary.failovers[0]?.outcome).toBe('running');
  expect(exposed()).not.toContain(0);
});
