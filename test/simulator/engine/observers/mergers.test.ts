/** Tests CLUSTER MEET with a node of another cluster that also owns every slot. */
import { beforeAll, expect, test, vi } from 'vitest';
import { summarize, type World } from '../../../../src/simulator/engine/index.ts';
import { LiveBench } from '../../../support/liveWorld.ts';
import { startWords } from '../../../../tools/screen/startWords.ts';
import { headlineTextIn } from '../../../support/headlineOf.ts';
import { ObservedRun } from '../../../support/observedRun.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeAll(startWords);

const RANGES = ['0 5000', '5001 10000', '10001 16383'];
const [LOSERS, WINNERS] = [
  [0, 1, 2],
  [3, 4, 5],
] as const;

/** Builds two clusters of three masters each. The second cluster has the higher config epochs. */
function twoClusters(): LiveBench {
  const bench = new LiveBench(
    { mode: 'cluster', masters: 0, replicas: 0, empty: 6 },
    { hasHistory: true },
  );
  const send = (node: number, line: string) => bench.connect(node).ask(`${line}\r\n`);
  for (const node of [...LOSERS, ...WINNERS]) {
    send(node, `CLUSTER ADDSLOTSRANGE ${RANGES[node % 3]}`);
    send(node, `CLUSTER SET-CONFIG-EPOCH ${node + 1}`);
  }
  for (const node of [1, 2, 4, 5]) send(node, `CLUSTER MEET 127.0.0.1 ${node < 3 ? 7_000 : 7_003}`);
  bench.run(4_000);
  // The keys hash to slots 1044, 7365 and 12182, one on each master.
  for (const [at, key] of ['foo2', 'c', 'foo'].entries())
    for (const node of [at, at + 3]) expect(send(node, `SET ${key} ${node}`)).toBe('+OK\r\n');
  return bench;
}

function summaryOf(bench: LiveBench) {
  return summarize(bench.world.world as World, bench.world.history.trace.past());
}

test('the page reports which cluster lost its slots to which, and why the writes are gone', () => {
  const bench = twoClusters();
  expect(summaryOf(bench).mergers).toEqual([]);
  bench.connect(0).ask('CLUSTER MEET 127.0.0.1 7003\r\n');
  bench.run(10_000);
  const summary = summaryOf(bench);

  const [{ losers, winners } = { losers: [], winners: [] }] = summary.mergers;
  expect([new Set(losers), new Set(winners)]).toEqual([new Set(LOSERS), new Set(WINNERS)]);
  expect(summary.ledger).toMatchObject({ acked: 6, lost: 3, lostByReason: { clustersMet: 3 } });
  const nodes = summary.nodes.map((_, node) => ({
    state: 0,
    isMaster: node > 2,
    master: node > 2 ? -1 : node + 3,
    slots: node > 2 ? 5_461 : 0,
    isClusterOk: true,
  }));
  expect(headlineTextIn({ summary, nodes })).toMatch(
    /^CLUSTER MEET merged two clusters, .* 3 acknowledged writes to shards? .* were lost/,
  );
});

test("a failover and the old master's return do not count as a cluster merge", () => {
  const run = new ObservedRun({ config: { 'cluster-node-timeout': '2000' } }).to(8_000).kill(0);
  run.to(16_000).give({ type: 'node.restart', node: 0, files: 'kept' }).to(24_000);
  expect(run.failover.outcome).toBe('won');
  expect(run.summary.mergers).toEqual([]);
});
