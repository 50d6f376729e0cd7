/**
 * Finds masters that other nodes advertise at an address where they do not listen.
 *
 * Open connections keep working, so the workload may see no error, while every client that follows
 * a MOVED fails.
 */
import type { ActiveCause } from '../../protocol/Summary.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import { addressOf, cellOf } from '../cluster/BusTable.ts';
import { preferredEndpoint } from '../cluster/describe.ts';
import type { World } from '../kernel/World.ts';
import { addressNamed } from '../network/names.ts';
import type { ServerState } from '../server/ServerState.ts';
import { clusterAt, columnAt, everyNode, isAlive, isVoter } from '../topology/identity.ts';

/**
 * Maximum number of nodes whose view is checked. Larger clusters are sampled, so that the cost of
 * the check does not grow quadratically with the cluster size.
 */
const OBSERVERS_MAX = 8;

/**
 * Lists the masters to which other nodes would redirect clients at a wrong address.
 *
 * @param known causes found so far; a master that rejects writes anyway is not listed again
 */
export function redirectCauses(
  world: World,
  known: readonly ActiveCause[],
): readonly ActiveCause[] {
  // Skip the check if the simulation serves real clients, because they may reach the nodes through
  // DNS or port forwarding, which the simulation cannot see.
  if (world.shared.setup.live !== undefined) return [];
  const members = everyNode(world).filter((node) => isAlive(world, node) && clusterAt(world, node));
  const stride = Math.ceil(members.length / OBSERVERS_MAX);
  const observers = members.filter((_, at) => at % stride === 0);
  const rejecting = new Set(known.flatMap(({ stops, nodes }) => (stops === 'write' ? nodes : [])));
  const nodes = members.filter(
    (master) =>
      isVoter(world, master) &&
      !rejecting.has(master) &&
      observers.some((observer) => observer !== master && misdirects(world, observer, master)),
  );
  const facts = { master: -1, command: '', have: 0, need: 0, error: '', name: '' };
  return nodes.length === 0 ? [] : [{ id: 'wrongAddress', stops: 'redirect', nodes, ...facts }];
}

/**
 * Whether a MOVED from `observer` for the slots of `master` would give an address other than the
 * master's.
 */
function misdirects(world: World, observer: NodeIndex, master: NodeIndex): boolean {
  const column = columnAt(world, master);
  if (world.bus.numSlots[cellOf(world.bus, observer, column)] === 0) return false;
  const address = addressOf(world.bus, observer, column);
  const host = preferredEndpoint(world.servers[observer] as ServerState, address);
  // An empty host means the host that the client queried.
  const ip = host === '' ? ipOf(world, observer) : addressNamed(world, host);
  return ip !== ipOf(world, master) || address.port !== world.processes[master]?.port;
}

function ipOf(world: World, node: NodeIndex): string | undefined {
  return world.hosts[world.processes[node]?.host ?? -1]?.ip;
}
