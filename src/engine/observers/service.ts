/**
 * Describes the availability of a deployment: the groups of slots whose availability one test write
 * can check, and the running masters and replicas.
 */
import { holdsData } from '../../protocol/deployment.ts';
import { SLOT_COUNT } from '../../base/slotCount.ts';
import type { NodeState } from '../../protocol/faults/FaultRow.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import { keyOfSlot } from '../clients/MixedClients.ts';
import { nodeAt } from '../connections/endpoints.ts';
import type { World } from '../kernel/World.ts';
import { isLinkUp } from '../replication/role.ts';
import { clusterAt, isAlive, isMasterNode, everyNode, masterNodeOf } from '../topology/identity.ts';
import { nodeState } from './liveNodes.ts';
import { openSlots } from './openSlots.ts';
import { sentinelViews } from './sentinelViews.ts';

/**
 * A group of slots that are routed identically: no node's slot table gives two of them different
 * owners. One test write therefore shows whether all of them are served.
 */
export interface SlotGroup {
  readonly slots: readonly number[];
  /** A key in one of these slots. */
  readonly key: string;
  /** The nodes that a client could contact first when it tries a test write to these slots. */
  readonly entries: readonly NodeIndex[];
}

/**
 * A summary of the deployment's roles: the masters that are serving, and the replicas that should
 * be replicating from them.
 */
export interface ServiceStatus {
  readonly masters: readonly NodeIndex[];
  /** Running replicas that have no link to a master. */
  readonly unlinkedReplicas: readonly NodeIndex[];
  /** The state of every process. */
  readonly states: readonly NodeState[];
  /** The master that each node is configured to replicate from, or -1 for none. */
  readonly follows: readonly NodeIndex[];
  /**
   * Slots that are migrating or stuck in migration. The list is truncated if there are very many.
   */
  readonly openSlots: readonly number[];
}

/**
 * Number of nodes through which a test write is tried. Clients know several nodes, so a slot counts
 * as served if the write succeeds through any of them.
 */
const ENTRIES = 3;

export function slotGroups(world: World): readonly SlotGroup[] {
  const nodes = everyNode(world);
  const running = nodes.filter((node) => isAlive(world, node) && holdsData(world.processes[node]));
  const inCluster = running.filter((node) => clusterAt(world, node) !== null);
  if (inCluster.length > 0) return slotGroupsInCluster(world, inCluster);
  return [...groupSlotsByValue(world.clients.slotShard)].map(([shard, slots]) => ({
    slots,
    key: keyOfSlot(slots[0] ?? 0, 0),
    entries: [masterInUse(world, shard)],
  }));
}

function slotGroupsInCluster(world: World, running: readonly NodeIndex[]): readonly SlotGroup[] {
  const beliefs = new Int32Array(SLOT_COUNT);
  for (const table of running.map((node) => clusterAt(world, node)?.owner))
    for (let slot = 0; slot < SLOT_COUNT; slot++)
      beliefs[slot] = (Math.imul(beliefs[slot] as number, 31) + (table?.[slot] ?? -1) + 7) | 0;
  const entries = [0, running.length >> 1, running.length - 1].map((at) => running[at] as number);
  return [...groupSlotsByValue(beliefs).values()].map((slots) => ({
    slots,
    key: keyOfSlot(slots[0] ?? 0, 0),
    entries: running.length <= ENTRIES ? running : entries,
  }));
}

/** Groups the slot numbers by their value in the array. */
function groupSlotsByValue(values: ArrayLike<number>): ReadonlyMap<number, readonly number[]> {
  const groups = new Map<number, number[]>();
  for (let slot = 0; slot < SLOT_COUNT; slot++) {
    const value = values[slot] ?? 0;
    const group = groups.get(value);
    if (group === undefined) groups.set(value, [slot]);
    else group.push(slot);
  }
  return groups;
}

/**
 * The master that the clients of a non-Cluster shard write to. This is the master that they
 * discovered, or else the master that the Sentinels report, or else the first running master.
 */
function masterInUse(world: World, shard: number): NodeIndex {
  const { cache, load } = world.clients;
  const found = load.setup.clients > 0 ? nodeAt(world, cache.groups[shard]?.master ?? -1) : -1;
  // Ignore the discovered node if it is now a replica and the built-in clients are used, because
  // they look for the master again after the first READONLY error.
  const isLeft =
    load.setup.library === undefined &&
    load.setup.fixedAddress !== true &&
    world.servers[found]?.isReplica === true;
  if (found >= 0 && !isLeft) return found;
  const isOfShard = (node: number): boolean => world.shared.processes[node]?.shard === shard;
  const named = sentinelViews(world).find(({ master }) => isOfShard(master));
  const own = everyNode(world).filter(isOfShard);
  const running = own.find((node) => isAlive(world, node) && isMasterNode(world, node));
  return named?.master ?? running ?? own[0] ?? 0;
}

export function serviceStatusOf(world: World): ServiceStatus {
  const nodes = everyNode(world);
  const servers = nodes.filter((node) => isAlive(world, node) && holdsData(world.processes[node]));
  const masters = servers.filter((node) => isMasterNode(world, node) && holdsSlots(world, node));
  return {
    states: nodes.map((node) => nodeState(world, node)),
    follows: nodes.map((node) => masterNodeOf(world, node)),
    openSlots: openSlots(world).map(({ slot }) => slot),
    masters,
    unlinkedReplicas: servers.filter((node) => {
      const server = world.servers[node];
      return server?.isReplica === true && !isLinkUp(server);
    }),
  };
}

/** Whether a node owns slots. Outside a cluster every master serves all slots. */
function holdsSlots(world: World, node: NodeIndex): boolean {
  const cluster = clusterAt(world, node);
  return cluster === null || cluster.owner.includes(cluster.myself);
}
