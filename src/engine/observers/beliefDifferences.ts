/**
 * The beliefs of a large cluster for its frames, without reading a million cells for each.
 *
 * What was read of a world is kept. A row is read again when its node counts other suspects, acquaintances or links than
 * it did, and else in its turn: while the run plays, a link that is about to connect may show late. A run
 * that stands still is read whole.
 */
import { differencesIn, packBeliefs } from '../../base/beliefLists.ts';
import type { ClusterState } from '../cluster/ClusterState.ts';
import type { World } from '../kernel/World.ts';
import { fillBeliefRow } from './beliefs.ts';
import { clusterAt, nodeCountOf } from '../topology/identity.ts';

/** Cells read in their turn for one frame: each row of a thousand nodes comes within two seconds. */
const CELLS_IN_TURN = 10_000;

interface Reading {
  readonly lists: (Uint16Array | null)[];
  /** `countsOf` each row when it was read. */
  readonly counts: Float64Array;
  /** The lists that rows have, by checksum: rows that are alike have the same. */
  known: Map<number, Uint16Array>;
  nextRow: number;
  packed: Uint16Array | null;
}

const readings = new WeakMap<World, Reading>();

/** @param isWhole every row is read now */
export function beliefDifferences(world: World, isWhole: boolean): Uint16Array {
  const nodes = nodeCountOf(world);
  const reading = readingOf(world, nodes);
  const inTurn = isWhole ? nodes : Math.ceil(CELLS_IN_TURN / nodes);
  const cells = new Uint8Array(nodes);
  for (let row = 0; row < nodes; row++) {
    const counts = countsOf(clusterAt(world, row));
    const isDue = (row - reading.nextRow + nodes) % nodes < inTurn;
    if (!isDue && counts === reading.counts[row]) continue;
    reading.counts[row] = counts;
    const list = fillBeliefRow(world, row, cells) ? shared(reading, cells, row) : null;
    if (list !== reading.lists[row]) reading.packed = null;
    reading.lists[row] = list;
  }
  reading.nextRow = (reading.nextRow + inTurn) % nodes;
  if (reading.known.size > 2 * nodes) forgetUnused(reading);
  return (reading.packed ??= packBeliefs(reading.lists));
}

function readingOf(world: World, nodes: number): Reading {
  const known = readings.get(world);
  if (known?.lists.length === nodes) return known;
  const fresh = {
    lists: Array.from({ length: nodes }, () => null),
    counts: new Float64Array(nodes).fill(Number.NaN),
    known: new Map(),
    nextRow: 0,
    packed: null,
  };
  readings.set(world, fresh);
  return fresh;
}

/** Above every count of nodes. */
const BASE = 2_048;

function countsOf(cluster: ClusterState | null): number {
  if (cluster === null) return -1;
  const { pfailFlags, failTimeMs, known, handshakes, unlinked } = cluster;
  const suspects = pfailFlags * BASE + failTimeMs.size;
  return (suspects * BASE + known.length + handshakes.length) * BASE + unlinked;
}

function shared({ known }: Reading, cells: Uint8Array, row: number): Uint16Array {
  const list = differencesIn(cells, row);
  let sum = list.length;
  for (let at = 0; at < list.length; at++) sum = Math.imul(sum ^ (list[at] as number), 0x01000193);
  const twin = known.get(sum);
  if (twin !== undefined && isSame(twin, list)) return twin;
  known.set(sum, list);
  return list;
}

function isSame(a: Uint16Array, b: Uint16Array): boolean {
  for (let at = 0; at < a.length; at++) if (a[at] !== b[at]) return false;
  return a.length === b.length;
}

function forgetUnused(reading: Reading): void {
  const used = new Set(reading.lists);
  reading.known = new Map([...reading.known].filter(([, list]) => used.has(list)));
}
