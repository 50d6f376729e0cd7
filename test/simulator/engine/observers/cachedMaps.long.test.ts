import { expect, test } from 'vitest';
import { hashWorld } from '../../../../src/simulator/engine/index.ts';
import { nodeId } from '../../../../src/simulator/engine/cluster/nodeTable/BusTable.ts';
import { keySlotOf } from '../../../../src/simulator/engine/keyspace/workloadKeys.ts';
import { columnAt } from '../../../../src/simulator/engine/topology/identity.ts';
import { scriptedRun } from '../../../support/cardsOf.ts';
import { ObservedRun } from '../../../support/observedRun.ts';

const EVEN = ['0-5460 A', '5461-10922 B', '10923-16383 C'];
/** The slot of `key:0`, which A owns. */
const SLOT = keySlotOf(0);

function mapsOf({ summary: { clients, nodes } }: ObservedRun): readonly string[][] | undefined {
  return clients.maps?.map((map) =>
    map.map(
      ({ first, last, node, isStale }) =>
        `${first}-${last} ${nodes[node]?.name}${isStale ? ' stale' : ''}`,
    ),
  );
}

function splitAtSlot(entry: string): readonly string[] {
  return [`0-${SLOT - 1} A`, `${SLOT}-${SLOT} ${entry}`, `${SLOT + 1}-5460 A`, ...EVEN.slice(1)];
}

/** The clients read only `key:0`, which does not exist, and its slot is migrating from A to B. */
function migratingRun(): { readonly run: ObservedRun; readonly finish: () => void } {
  const workload = { clients: 1, keySpace: 1, readPercent: 100, ratePerSecond: 20 };
  const run = new ObservedRun({ workload }).to(3_000);
  const setSlot = (node: number, state: string, other: number) =>
    run.type(
      node,
      `CLUSTER SETSLOT ${SLOT} ${state} ${nodeId(run.world, columnAt(run.world, other))}`,
    );
  setSlot(1, 'IMPORTING', 0).to(3_100);
  setSlot(0, 'MIGRATING', 1).to(4_000);
  return { run, finish: () => setSlot(1, 'NODE', 1) };
}

test('a map is empty until it is fetched, and then stays equal', () => {
  const run = new ObservedRun();
  expect(mapsOf(run)).toEqual([[]]);
  expect(mapsOf(run.to(1_000))).toEqual([EVEN]);
  expect(mapsOf(run.to(2_000))).toEqual([EVEN]);
});

test.each(['mode sentinel', 'mode replication', 'rate 20; no clients'])(
  'with "%s", no map is reported',
  (settings) => expect(mapsOf(scriptedRun(settings, [], 1))).toBeUndefined(),
);

test('ASK does not change the map', () => {
  const { run } = migratingRun();
  expect(run.summary.clients.ask).toBeGreaterThan(5);
  expect(mapsOf(run)).toEqual([EVEN]);
});

test('a migrated slot is a stale range of its own until MOVED corrects it', () => {
  const { run, finish } = migratingRun();
  run.give({ type: 'client.pause', instance: 0 });
  finish();
  expect(mapsOf(run.to(7_000))).toEqual([splitAtSlot('A stale')]);

  const { refreshes } = run.world.clients.cache;
  run.give({ type: 'client.resume', instance: 0 });
  while (run.world.clients.metrics.moved === 0) run.to(run.world.nowUs / 1_000 + 0.125);

  expect(run.world.clients.cache.refreshes).toBe(refreshes);
  expect(mapsOf(run)).toEqual([splitAtSlot('B')]);
});

test('each instance names a dead master until its own refresh, and observing changes nothing', () => {
  const run = scriptedRun('rate 20; instances 2', ['3 pause client 2', '3 kill A'], 4);
  const replaced = ['0-5460 A/1', ...EVEN.slice(1)];
  expect(mapsOf(run)).toEqual([EVEN, EVEN]);

  const hash = hashWorld(run.to(12_000).world);
  expect(mapsOf(run)).toEqual([replaced, ['0-5460 A stale', ...EVEN.slice(1)]]);
  expect(hashWorld(run.world)).toEqual(hash);
  expect(run.summary.clients.moved).toBe(0);

  run.give({ type: 'client.resume', instance: 1 });
  expect(mapsOf(run.to(15_000))).toEqual([replaced, replaced]);
});
