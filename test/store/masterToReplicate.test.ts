import { expect, test } from 'vitest';
import { fillNodes } from '../../src/engine/observers/frame/nodeFields.ts';
import { NodeField } from '../../src/protocol/Frame.ts';
import { newServer } from '../../src/formats/setup/newProcess.ts';
import { masterToReplicate } from '../../src/store/masterToReplicate.ts';
import { readFacts } from '../../src/store/nodeFacts.ts';
import { STANDALONE_SETUP, SENTINEL_SETUP } from '../../src/formats/setup/sentinelSetup.ts';
import { ObservedRun } from '../support/observedRun.ts';

const QUICK = { 'cluster-enabled': 'no', 'repl-diskless-sync-delay': '0' };

/** The master that a new server would replicate from now. */
function sourceIn({ world, summary }: ObservedRun, chosen: number | null): number | null {
  const cards = summary.nodes;
  const fields = new Float64Array(cards.length * NodeField.size);
  fillNodes(world, fields);
  const facts = cards.map(({ index }) => readFacts(fields, index));
  return masterToReplicate({ cards, facts, sentinels: summary.sentinels }, chosen);
}

/** Adds a server as the page does, and returns its index. */
function join(run: ObservedRun, chosen: number | null): number {
  const { nodes } = run.summary;
  run.give(newServer(nodes, nodes[sourceIn(run, chosen) ?? -1] ?? null));
  return nodes.length;
}

/** A replica's link state and master address. */
function linkOf({ world }: ObservedRun, node: number): string {
  const { link = '', masterHost = '' } = world.servers[node]?.replication ?? {};
  return `${link} ${masterHost}`;
}

test('after a Sentinel failover a new server replicates from the current master, whichever node is selected', () => {
  const run = new ObservedRun({ topology: SENTINEL_SETUP.topology, config: QUICK })
    .to(5_000)
    .kill(0);
  run.to(40_000);
  const address = run.summary.sentinels[0]?.address ?? -1;
  expect(address).toBeGreaterThan(0);
  for (const chosen of [null, 0, 1, 2]) expect(sourceIn(run, chosen)).toBe(address);

  const newcomer = join(run, 0);
  run.to(50_000);
  expect(run.summary.nodes[newcomer]?.name).toBe('A/3');
  expect(linkOf(run, newcomer)).toBe(`connected ${run.summary.nodes[address]?.ip}`);

  // For a few seconds the old master still acts as a master.
  run.give({ type: 'node.restart', node: 0, files: 'kept' }).to(50_100);
  expect(run.world.servers[0]?.isReplica).toBe(false);
  expect(sourceIn(run, 0)).toBe(address);
});

test('a server that joins while the master is down has the data of its successor later', () => {
  const run = new ObservedRun({ topology: SENTINEL_SETUP.topology, config: QUICK })
    .to(5_000)
    .kill(0);
  const newcomer = join(run.to(5_500), null);
  run.to(40_000);

  expect(linkOf(run, newcomer)).toMatch(/^connected /);
  const address = run.summary.sentinels[0]?.address ?? -1;
  const [theirs, its] = [address, newcomer].map((node) => run.world.servers[node]?.replication);
  expect(its?.replId).toBe(theirs?.replId);
});

test('without Sentinels it is the server that was promoted, also when the former master is back', () => {
  const run = new ObservedRun({ topology: STANDALONE_SETUP.topology, config: QUICK })
    .to(5_000)
    .kill(0);
  run.type(1, 'REPLICAOF NO ONE').to(6_000);
  run.type(2, `REPLICAOF ${run.summary.nodes[1]?.ip} 7001`).to(9_000);
  expect(sourceIn(run, 0)).toBe(1);

  run.give({ type: 'node.restart', node: 0, files: 'kept' }).to(12_000);
  expect(sourceIn(run, null)).toBe(1);
  // If the user selects one of two masters, that master is used.
  expect(sourceIn(run, 0)).toBe(0);
});

test("with several masters it replicates from the selected shard's, or else the one with the fewest replicas", () => {
  const topology = { ...STANDALONE_SETUP.topology, masters: 3, replicasPerMaster: 1 };
  const run = new ObservedRun({ topology, config: QUICK }).to(5_000);
  expect(sourceIn(run, null)).toBe(0);
  expect([0, 1, 2, 3, 4, 5].map((node) => sourceIn(run, node))).toEqual([0, 1, 2, 0, 1, 2]);

  // B has lost its only replica.
  run.kill(4).to(6_000);
  expect(sourceIn(run, null)).toBe(1);
  const newcomer = join(run, null);
  run.to(12_000);
  expect(run.summary.nodes[newcomer]).toMatchObject({ name: 'B/2', shard: 1 });
  expect(sourceIn(run, null)).toBe(0);
});
