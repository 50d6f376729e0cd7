/** Checks the addresses that cluster nodes give to clients in CLUSTER SLOTS and in redirections. */
import type { NodeIndex } from '../../../../model/protocol/WorldInput.ts';
import { addressOf, cellOf } from '../../cluster/nodeTable/BusTable.ts';
import { preferredEndpoint } from '../../cluster/commands/describe.ts';
import { clientAddressOf, isMisread } from '../../cluster/bus/foreignPeers.ts';
import type { World } from '../../kernel/World.ts';
import { resolveName } from '../../network/names.ts';
import { configText } from '../../server/config/config.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { columnAt } from '../../topology/identity.ts';
import { listenerAt } from '../../network/nodeAtAddress.ts';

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
  return listenerAt(world, ip ?? '', address.port) !== node;
}

/**
 * Returns a function that tells whether one of the observers redirects clients to a master's real
 * address. Observers that have the same address for the master and present it in the same way give
 * the same answer, so a large cluster needs only a few checks for each master.
 */
export function masterLocator(
  world: World,
  observers: readonly NodeIndex[],
): (master: NodeIndex) => boolean {
  const { bus } = world;
  const groups = Map.groupBy(observers, (observer) => addressStyleOf(world, observer));
  const locates = (group: readonly NodeIndex[], master: NodeIndex): boolean => {
    const column = columnAt(world, master);
    let wrongAddress: number | undefined;
    for (const observer of group) {
      const cell = cellOf(bus, observer, column);
      if (bus.address[cell] === wrongAddress || bus.numSlots[cell] === 0) continue;
      if (!misdirects(world, observer, master)) return true;
      const isShared = !dependsOnObserver(world, observer, column);
      if (isShared) wrongAddress = bus.address[cell];
    }
    return false;
  };
  return (master) => [...groups.values()].some((group) => locates(group, master));
}

function addressStyleOf(world: World, observer: NodeIndex): string {
  return configText(world.servers[observer] as ServerState, 'cluster-preferred-endpoint-type');
}

/** Whether the address that a node gives depends on the node's own host or server version. */
function dependsOnObserver(world: World, observer: NodeIndex, column: number): boolean {
  const server = world.servers[observer] as ServerState;
  const host = preferredEndpoint(server, addressOf(world.bus, observer, column));
  return host === '' || isMisread(server, column);
}

function ipOf(world: World, node: NodeIndex): string | undefined {
  return world.hosts[world.processes[node]?.host ?? -1]?.ip;
}
