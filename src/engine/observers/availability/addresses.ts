/** Checks the addresses that cluster nodes give to clients in CLUSTER SLOTS and in redirections. */
import type { NodeIndex } from '../../../protocol/WorldInput.ts';
import { cellOf } from '../../cluster/BusTable.ts';
import { preferredEndpoint } from '../../cluster/describe.ts';
import { clientAddressOf } from '../../cluster/foreignPeers.ts';
import type { World } from '../../kernel/World.ts';
import { resolveName } from '../../network/names.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { clusterAt, columnAt, everyNode, isAlive } from '../../topology/identity.ts';

/**
 * Maximum number of nodes whose view is checked. Larger clusters are sampled, so that the cost of
 * the check does not grow quadratically with the cluster size.
 */
const VIEWS_MAX = 16;

/** The running cluster nodes whose view of the other nodes' addresses is checked. */
export function sampledMembers(world: World): readonly NodeIndex[] {
  const members = everyNode(world).filter((node) => isAlive(world, node) && clusterAt(world, node));
  const stride = Math.ceil(members.length / VIEWS_MAX);
  return members.filter((_, at) => at % stride === 0);
}

/** Whether `master` has any slots in the view of `observer`. */
export function listsSlotsOf(world: World, observer: NodeIndex, master: NodeIndex): boolean {
  return world.bus.numSlots[cellOf(world.bus, observer, columnAt(world, master))] !== 0;
}

/** Whether `observer` gives clients an address for `node` at which that node does not listen. */
export function misdirects(world: World, observer: NodeIndex, node: NodeIndex): boolean {
  // Real clients may reach the nodes through DNS or port forwarding, which the simulation cannot see.
  if (world.outside !== null) return false;
  const server = world.servers[observer] as ServerState;
  const address = clientAddressOf(world, server, columnAt(world, node));
  const host = preferredEndpoint(server, address);
  // An empty host means the host that the client queried.
  const ip = host === '' ? ipOf(world, observer) : resolveName(world, host).ip;
  return ip !== ipOf(world, node) || address.port !== world.processes[node]?.port;
}

function ipOf(world: World, node: NodeIndex): string | undefined {
  return world.hosts[world.processes[node]?.host ?? -1]?.ip;
}
