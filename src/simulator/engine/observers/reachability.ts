/** Reports which nodes can reach each other now. Has no side effects on the simulation. */
import { computeReachability } from '../../../model/protocol/network/computeReachability.ts';
import { ALL_REACHABLE, type Reachability } from '../../../model/protocol/network/Reachability.ts';
import { instanceCount } from '../clients/instances.ts';
import { hasOwnConsole } from '../network/Network.ts';
import type { World } from '../kernel/World.ts';
import { isAlive } from '../topology/identity.ts';
import { linkFaults, segmentOfHost } from '../network/faults.ts';

/** A heal replaces the list of faults, and a new fault, node or instance, or a removal, changes `key`. */
const cache = new WeakMap<object, { readonly key: string; readonly value: Reachability }>();

export function reachabilityOf(world: World): Reachability {
  const { faults } = world.net;
  if (faults.length === 0) return ALL_REACHABLE;
  const removed = world.processes.filter(({ isRemoved }) => isRemoved).map(({ index }) => index);
  const key = `${faults.length + world.processes.length} ${removed.join()} ${instanceCount(world)}`;
  const known = cache.get(faults);
  if (known?.key === key) return known.value;
  const value = computeReachability(
    listMachines(world),
    linkFaults(world),
    removed,
    hasOwnConsole(world.net),
  );
  cache.set(faults, { key, value });
  return value;
}

/** The machine of each node, as network faults see it. */
export function listMachines(world: World): readonly number[] {
  return world.processes.map(({ host }) => segmentOfHost(world, host));
}

export function hasUndeliveredCommand(world: World): boolean {
  const { cutFromClients } = reachabilityOf(world);
  return world.clients.consoles.some(({ queue }) =>
    queue.some(({ node }) => cutFromClients.includes(node)),
  );
}

/** Whether a node would reply to the operator, who works on the machine of redis-cli. */
export function isResponsive(world: World, node: number): boolean {
  return isAlive(world, node) && !reachabilityOf(world).cutFromClients.includes(node);
}
