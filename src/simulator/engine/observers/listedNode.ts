import type { World } from '../kernel/World.ts';
import { isLoopback } from '../network/ip.ts';
import { nodeAt, type InstanceAddress } from '../sentinel/addresses.ts';

/**
 * The node that a Sentinel's replies name at an address, or -1. A Sentinel still lists a replaced pod by its
 * host name while it has only the pod's former IP. A loopback address never becomes outdated.
 */
export function listedNode(world: World, address: InstanceAddress): number {
  const node = nodeAt(world, address);
  return node < 0 && !isLoopback(address.ip) ? nodeAt(world, { ...address, ip: '' }) : node;
}
