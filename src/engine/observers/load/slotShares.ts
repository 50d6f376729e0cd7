/** Compares the numbers of slots that the masters own. */
import { SLOT_COUNT } from '../../../base/slotCount.ts';
import type { Imbalance } from '../../../protocol/Load.ts';
import type { NodeIndex } from '../../../protocol/WorldInput.ts';
import type { World } from '../../kernel/World.ts';
import { clusterAt, ownCell, replicationChain } from '../../topology/identity.ts';
import type { Measured } from './Measured.ts';

/** One empty master beside six others leaves each of them with 1.17 times its even share. */
const UNEVEN_FACTOR = 1.15;

/** The master whose data a node serves, which may be the node itself. */
export function topMasterOf(world: World, node: NodeIndex): NodeIndex {
  return replicationChain(world, node).at(-1) ?? node;
}

/** Outside Cluster, a master serves any key. */
export function countSlots(world: World, master: NodeIndex): number {
  if (clusterAt(world, master) === null) return SLOT_COUNT;
  return world.bus.numSlots[ownCell(world, master)] ?? 0;
}

/** Returns null unless every affected node serves clearly more slots than a rebalance would give it. */
export function findUnevenSlots(
  world: World,
  affected: readonly Measured[],
  all: readonly Measured[],
): Imbalance | null {
  const members = all.filter(
    ({ server }) => !server.isReplica && (server.cluster?.known.length ?? 0) > 1,
  );
  const masters = new Set(affected.map(({ node }) => topMasterOf(world, node)));
  const counts = [...masters].map((master) => countSlots(world, master));
  if (Math.min(...counts) * members.length < SLOT_COUNT * UNEVEN_FACTOR) return null;
  const slots = counts.reduce((sum, count) => sum + count, 0);
  const percent = Math.round((100 * slots) / SLOT_COUNT);
  return slots > SLOT_COUNT ? null : { kind: 'slots', percent, masters: members.length };
}
