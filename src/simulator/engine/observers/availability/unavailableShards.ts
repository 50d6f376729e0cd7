/**
 * Finds the shards that a correctly configured client could not use now. Such a client knows the
 * address of every node, and tries them all. Has no side effects.
 */
import type {
  Access,
  UnavailableReason,
  UnavailableShard,
} from '../../../../model/protocol/Availability.ts';
import {
  segmentOf,
  type ClaimedSegment,
  type InstanceView,
} from '../../clients/AvailabilityState.ts';
import { NONE, processOf } from '../../cluster/nodeTable/BusTable.ts';
import { nodeAt } from '../../connections/endpoints.ts';
import type { World } from '../../kernel/World.ts';
import { resolveName } from '../../network/names.ts';
import { announceAddress, getCurrentMasterAddress } from '../../sentinel/addresses.ts';
import { clusterAt, columnAt, ownCell } from '../../topology/identity.ts';
import { masterLocator, misdirects } from './addresses.ts';
import { isAnswering, isReached, isReachedBy, refusalOf } from './refusalOf.ts';
import { instanceCount, isInstancePoweredOff } from '../../clients/instances.ts';
import { listenerAt } from '../../network/nodeAtAddress.ts';
import { isClusterWorld } from '../../kernel/Deployment.ts';

/** Why each node would not serve a command, or null if it would. */
export type Refusals = (node: number) => UnavailableReason | null;

interface Refusal extends Pick<UnavailableShard, 'reason' | 'node'> {
  /** The number of the segment's slots that replicas serve instead. */
  readonly replicated?: number;
}

export interface FoundShard extends UnavailableShard {
  /** Present if the instances of the clients differ. */
  readonly views?: readonly InstanceView[];
}

/** A shard is unavailable if any instance of the clients could not use it. */
export function unavailableShards(
  world: World,
  access: Access,
  refusals: Refusals,
): ReadonlyMap<number, FoundShard> {
  const count = instanceCount(world);
  if (count === 1 || !world.net.faults.some((fault) => fault.fromInstances ?? fault.toInstances))
    return findUnavailable(world, access, refusals);
  const views = Array.from({ length: count }, (_, instance) =>
    findUnavailable(world, access, refusalsFor(world, instance, refusals)),
  );
  const found = new Map<number, FoundShard>();
  for (const one of views.flatMap((view) => [...view.values()])) {
    const { shard } = one;
    const known = found.get(shard);
    // An instance that reaches the node has the more specific reason.
    if (known !== undefined && known.reason !== 'unreachable') continue;
    const instances = [...views.keys()].filter((instance) => views[instance]?.has(shard));
    const slots = Math.max(...views.map((view) => view.get(shard)?.slots ?? 0));
    const own = views.map((view): InstanceView => {
      const seen = view.get(shard);
      return seen === undefined ? null : { reason: seen.reason, node: seen.node };
    });
    const differs = own.some((view) => view?.reason !== one.reason || view.node !== one.node);
    found.set(shard, {
      ...one,
      slots,
      ...(instances.length < count && { instances }),
      ...(differs && { views: own }),
    });
  }
  return found;
}

/** An instance without power has no view of its own, so it adds no outage to those of the others. */
function refusalsFor(world: World, instance: number, refusals: Refusals): Refusals {
  if (isInstancePoweredOff(world, instance)) return refusals;
  return (node) => {
    const refusal = refusals(node);
    const isStopped = refusal === 'down' || refusal === 'frozen';
    return isStopped || isReachedBy(world, instance, node) ? refusal : 'unreachable';
  };
}

function findUnavailable(
  world: World,
  access: Access,
  refusals: Refusals,
): ReadonlyMap<number, UnavailableShard> {
  const found = new Map<number, UnavailableShard>();
  const add = (shard: number, slots: number, refusal: Refusal | null): void => {
    if (refusal === null) return;
    const known = found.get(shard);
    // CLUSTERDOWN is usually the consequence of another reason.
    const { reason, node } =
      known === undefined || known.reason === 'clusterDown' ? refusal : known;
    const unserved = slots - (refusal.replicated ?? 0);
    found.set(shard, { shard, reason, node, slots: unserved + (known?.slots ?? 0) });
  };
  const { segments } = world.availability;
  const isCluster = isClusterWorld(world);
  const route = (isCluster ? clusterRouter : standaloneRouter)(world, access, refusals);
  for (const segment of segments)
    add(segment.shard, segment.last - segment.first + 1, route(segment));
  for (const [slot, node] of isCluster ? stuckSlots(world, access, refusals) : []) {
    const segment = segmentOf(segments, slot);
    if (route(segment) === null) add(segment.shard, 1, { reason: 'stuckMigration', node });
  }
  return found;
}

type Router = (segment: ClaimedSegment) => Refusal | null;

/** The first node's refusal if all the nodes refuse, or null if one of them would serve. */
function firstRefusal(nodes: readonly number[], refusals: Refusals): Refusal | null {
  if (nodes.some((node) => refusals(node) === null)) return null;
  const [node = -1] = nodes;
  return { reason: node < 0 ? 'noOwner' : (refusals(node) as UnavailableReason), node };
}

/** Returns a test of whether new clients get a master's address, and no partition separates them from it. */
export function clientTargets(world: World): (shard: number, node: number) => boolean {
  const refusals: Refusals = (node) => refusalOf(world, node, 'writes', world.nowUs);
  const isLocated = clusterLocator(world, refusals);
  return (shard, node) => {
    if (world.net.faults.length > 0 && !isReached(world, node)) return false;
    if (ownCell(world, node) >= 0) return isLocated(node);
    const named = namedMasters(world, searchOf(world, shard)?.name ?? '', refusals);
    return named.length === 0 || named.includes(node);
  };
}

/** Returns a test of whether some node gives clients an address at which a cluster's master listens. */
function clusterLocator(world: World, refusals: Refusals): (node: number) => boolean {
  const { nodes: records, misannounced } = world.availability;
  // While the cluster is down, a node redirects only with `cluster-allow-reads-when-down`.
  const redirects = (node: number): boolean =>
    clusterAt(world, node) !== null &&
    (refusals(node) === null ||
      (isAnswering(refusals(node)) && clusterAt(world, node)?.state === 'ok'));
  let locate: ((master: number) => boolean) | undefined;
  return (node) => {
    if (!misannounced.has(node)) return true;
    locate ??= masterLocator(world, [...records.keys()].filter(redirects));
    return locate(node);
  };
}

function clusterRouter(world: World, access: Access, refusals: Refusals): Router {
  const records = world.availability.nodes;
  const isLocated = clusterLocator(world, refusals);
  const routed: Refusals = (node) => refusals(node) ?? (isLocated(node) ? null : 'wrongAddress');
  const readers = readsReplicas(world, access)
    ? [...records.keys()].filter((node) => refusals(node) === null)
    : [];
  return ({ nodes, first, last }) => {
    const refusal = firstRefusal(nodes, routed);
    if (refusal === null || readers.length === 0) return refusal;
    // A replica may not have learned of every slot that its master claims.
    let replicated = 0;
    for (let slot = first; slot <= last; slot++)
      if (readers.some((node) => replicatesSlot(world, node, slot))) replicated++;
    return replicated > last - first ? null : { ...refusal, replicated };
  };
}

/** Whether a node is a replica, and assigns this slot to its master. */
function replicatesSlot(world: World, node: number, slot: number): boolean {
  const owner = clusterAt(world, node)?.owner[slot] ?? NONE;
  return owner !== NONE && owner === world.bus.slaveOf[ownCell(world, node)];
}

function readsReplicas({ clients }: World, access: Access): boolean {
  return access === 'reads' && clients.load.setup.readFromReplicas;
}

/**
 * Lists the migrating slots for which every node that would answer redirects the missing keys to a
 * node that would not serve them. A replica may know of its master's migration and redirect too.
 */
export function stuckSlots(
  world: World,
  access: Access,
  refusals: Refusals,
): ReadonlyMap<number, number> {
  const { segments, nodes } = world.availability;
  const stuck = new Map<number, number>();
  const isServing = (node: number): boolean => refusals(node) === null;
  let readers: readonly number[] | undefined;
  for (const [source, { openSlots }] of nodes.entries()) {
    if (openSlots === 0 || !isServing(source)) continue;
    readers ??= readsReplicas(world, access) ? [...nodes.keys()].filter(isServing) : [];
    for (const slot of clusterAt(world, source)?.migratingTo.keys() ?? []) {
      const owners = segmentOf(segments, slot).nodes.filter(isServing);
      const answering = [...owners, ...readers.filter((node) => replicatesSlot(world, node, slot))];
      const isStuck = (node: number): boolean => redirectsInVain(world, node, slot, refusals);
      if (answering.includes(source) && answering.every(isStuck))
        stuck.set(slot, owners[0] ?? source);
    }
  }
  return stuck;
}

/** Whether a node sends a slot's missing keys, with ASK, to a node that would not serve them. */
export function redirectsInVain(
  world: World,
  node: number,
  slot: number,
  refusals: Refusals,
): boolean {
  const column = clusterAt(world, node)?.migratingTo.get(slot);
  if (column === undefined) return false;
  const target = processOf(world, column);
  const view = columnAt(world, target) === column ? clusterAt(world, target) : null;
  // A node rejects a slot that has no owner in its view, even while it imports that slot.
  const isImporting = view?.importingFrom.has(slot) === true && view.owner[slot] !== NONE;
  return !isImporting || refusals(target) !== null || misdirects(world, node, target);
}

/**
 * Under Sentinel, a client uses a master that a Sentinel names. If no Sentinel answers, or if there
 * is none, the client uses any master of the shard. Without Sentinel, it also reads from replicas.
 */
function standaloneRouter(world: World, access: Access, refusals: Refusals): Router {
  const records = world.shards.nodes;
  const remaining = [...records.keys()].filter((node) => !world.processes[node]?.isRemoved);
  const members = Map.groupBy(remaining, (node) => records[node]?.present);
  const rank = (node: number): number => records[node]?.masterSinceUs ?? -1;
  const located: Refusals = (node) => (node < 0 ? 'wrongAddress' : refusals(node));
  const answersAt = (endpoint: number): boolean => {
    const node = nodeAt(world, endpoint);
    return node >= 0 && isAnswering(refusals(node));
  };
  return ({ shard }) => {
    const all = (members.get(shard) ?? []).toSorted((a, b) => rank(b) - rank(a));
    const named = namedMasters(world, searchOf(world, shard)?.name ?? '', refusals);
    if (named.length === 0)
      return searchOf(world, shard)?.sentinels.some(answersAt) === true
        ? { reason: 'unknownMaster', node: all[0] ?? -1 }
        : firstRefusal(all, refusals);
    const nodes = readsReplicas(world, access) ? [...named, ...all] : named;
    if (nodes.some((node) => located(node) === null)) return null;
    const [node = -1] = named;
    return { reason: located(node) as UnavailableReason, node };
  };
}

/**
 * How the clients look up a shard's master. The name is empty if they ask no Sentinel. A master's shard is
 * not known if the Sentinels monitor it at a wrong address.
 */
function searchOf(
  { clients, deployment: { masterName } }: World,
  shard: number,
): { readonly name: string; readonly sentinels: readonly number[] } | undefined {
  if (masterName !== null) return { name: masterName, sentinels: [] };
  return clients.searches.find((one) => (one.shard < 0 ? one.place : one.shard) === shard);
}

/**
 * The nodes that the answering Sentinels give for a master's name, with the greatest config epoch
 * first. -1 stands for an address at which no node is configured to listen.
 */
function namedMasters(world: World, name: string, refusals: Refusals): readonly number[] {
  if (name === '') return [];
  const answers = world.servers.flatMap((server) => {
    const state = server?.sentinel;
    const master = state?.masters.find((one) => one.name === name);
    if (!server || state === undefined || master === undefined) return [];
    if (!isAnswering(refusals(server.process))) return [];
    const address = getCurrentMasterAddress(master);
    const { ip } = resolveName(world, announceAddress(state, address));
    return [{ node: listenerAt(world, ip, address.port), epoch: master.configEpoch }];
  });
  return answers.toSorted((a, b) => b.epoch - a.epoch).map(({ node }) => node);
}
