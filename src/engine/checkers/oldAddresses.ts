/** Finds replicas that replicate from their master's old address. */
import { addressOf } from '../cluster/BusTable.ts';
import type { World } from '../kernel/World.ts';
import { isAlive, members, type Member } from './members.ts';

/**
 * Whether gossip has corrected the master's address while replication still uses the old address.
 * Only a PING from the master itself redirects replication, and only if the recorded address
 * differs. Source: redis 7.0.15, cluster.c, clusterProcessGossipSection, nodeUpdateAddressIfNeeded.
 */
function followsOldAddress(world: World, { server, process, master }: Member): boolean {
  if (master < 0 || !isAlive(world, master)) return false;
  const { ip, port } = addressOf(world.bus, process, master);
  const { masterHost, masterPort } = server.replication;
  return masterHost !== null && (masterHost !== ip || masterPort !== port);
}

export function replicasOfOldAddress(world: World): Member[] {
  return members(world).filter((member) => followsOldAddress(world, member));
}
