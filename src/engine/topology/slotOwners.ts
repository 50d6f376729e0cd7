/**
 * Determines the process that owns each slot, either according to one node or according to a
 * combined, global view.
 *
 * The global view collects the slots that each node claims for itself, and the highest configEpoch
 * wins. A slot that no running node claims is still shown with its last owner, even though that
 * node is dead.
 */
import { SLOT_COUNT } from '../../base/slotCount.ts';
import type { World } from '../kernel/World.ts';
import { NONE, processOf } from '../cluster/BusTable.ts';
import { EMPTY_SET } from '../cluster/slotSets.ts';
import { clusterAt, isAlive, nodeCountOf, ownCell } from './identity.ts';

const NO_OWNER = -1;

/**
 * Fills `owners` with the process that owns each slot.
 *
 * @param seenBy the node whose slot table is used, or -1 for the global view
 */
export function fillSlotOwners(world: World, seenBy: number, owners: Int16Array): void {
  owners.fill(NO_OWNER);
  if (seenBy < 0) return fillGlobalView(world, owners);
  const cluster = clusterAt(world, seenBy);
  if (cluster === null) return;
  for (let slot = 0; slot < SLOT_COUNT; slot++) {
    const column = cluster.owner[slot] as number;
    if (column !== NONE) owners[slot] = processOf(world, column);
  }
}

/** The number of slots that each process owns in the global view. */
export function globalSlotCounts(world: World): Int32Array {
  const owners = new Int16Array(SLOT_COUNT).fill(NO_OWNER);
  fillGlobalView(world, owners);
  const counts = new Int32Array(nodeCountOf(world));
  for (let slot = 0; slot < SLOT_COUNT; slot++) {
    const owner = owners[slot] as number;
    if (owner >= 0) counts[owner] = (counts[owner] as number) + 1;
  }
  return counts;
}

/**
 * A node's claim to the slots that it considers its own. For a dead node, these are the slots that
 * it claimed when it went down.
 */
export interface SlotClaim {
  readonly node: number;
  readonly cell: number;
  readonly epoch: number;
}

export function slotClaims(world: World): readonly SlotClaim[] {
  const claims: SlotClaim[] = [];
  for (let node = 0; node < nodeCountOf(world); node++) {
    const cell = ownCell(world, node);
    if (cell >= 0 && world.bus.numSlots[cell] !== 0)
      claims.push({ node, cell, epoch: world.bus.configEpoch[cell] as number });
  }
  return claims;
}

/**
 * Assigns each claimed slot to one node. A claim for which `isPreferred` is true wins over any
 * other claim. Otherwise the claim with the greatest configEpoch wins.
 */
export function fillStrongestClaims(
  world: World,
  claims: readonly SlotClaim[],
  isPreferred: (claim: SlotClaim) => boolean,
  owners: Int16Array,
): void {
  const ranked = claims.map((one) => ({ ...one, rank: Number(isPreferred(one)) }));
  // Sort in ascending order of precedence, so that the winning claim is written last.
  ranked.sort((a, b) => a.rank - b.rank || a.epoch - b.epoch || b.node - a.node);
  for (const { node, cell } of ranked) claim(world, node, cell, owners);
}

function fillGlobalView(world: World, owners: Int16Array): void {
  fillStrongestClaims(world, slotClaims(world), ({ node }) => isAlive(world, node), owners);
}

function claim(world: World, node: number, cell: number, owners: Int16Array): void {
  const { bus } = world;
  const set = bus.slotSet[cell] as number;
  if (set === NONE) return claimByTable(world, node, owners);
  if (set === EMPTY_SET) return;
  const ranges = rangesOf(bus.sets.bitmaps[set] as Uint8Array);
  for (let at = 0; at < ranges.length; at += 2) owners.fill(node, ranges[at], ranges[at + 1]);
}

/**
 * Caches the slot ranges of each slot bitmap, because scanning the bitmaps of hundreds of masters
 * would read a megabyte. The cache cannot become stale, because these shared (interned) bitmaps
 * never change.
 */
const knownRanges = new WeakMap<Uint8Array, readonly number[]>();

/** The slot ranges of a bitmap, as pairs of the first slot and the slot after the last. */
function rangesOf(bitmap: Uint8Array): readonly number[] {
  const known = knownRanges.get(bitmap);
  if (known !== undefined) return known;
  const ranges: number[] = [];
  for (let slot = 0; slot < SLOT_COUNT; slot++) {
    const byte = bitmap[slot >> 3] as number;
    const isInside = ranges.length & 1;
    if (byte === isInside * 255) slot |= 7;
    else if (((byte >> (slot & 7)) & 1) !== isInside) ranges.push(slot);
  }
  if (ranges.length % 2 === 1) ranges.push(SLOT_COUNT);
  knownRanges.set(bitmap, ranges);
  return ranges;
}

/**
 * Marks a node as the owner of its slots by scanning its slot table. This is the fallback if the
 * node has no up-to-date shared (interned) bitmap of its slots. Creating that bitmap would modify
 * the simulation, which a read-only query must not do.
 */
function claimByTable(world: World, node: number, owners: Int16Array): void {
  const cluster = clusterAt(world, node);
  if (cluster === null) return;
  for (let slot = 0; slot < SLOT_COUNT; slot++)
    if (cluster.owner[slot] === cluster.myself) owners[slot] = node;
}
