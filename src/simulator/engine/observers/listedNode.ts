import type { World } from '../kernel/World.ts';
import { nodeAt, type InstanceAddress } from '../sentinel/addresses.ts';

/**
 * The node that a Sentinel's replies name at an address, or -1. A Sentinel still lists a replaced pod by its
 * host name while it has only the pod's former IP.
 */
export function listedNode(world: World, address: InstanceAddress): number {
  const node = nodeAt(world, address);
  return node < 0 ? nodeAt(world, { ...address, ip: '' }) : node;
}
