/**
 * A network partition as the user chooses it: the nodes of each side, and the side of each instance of
 * the clients. Every control builds its inputs here, so the same sides always give the same run.
 */
import type { ClientsSummary } from '../ClientsSummary.ts';
import { isRemoved } from '../deployment.ts';
import type { FaultInput } from '../faults/faults.table.ts';
import type { NodeSummary } from '../Summary.ts';
import { findGroupOfSite } from './instanceSites.ts';
import type { NodeGroup } from './Reachability.ts';

/** An index into the sides, or `both` for an instance that reaches every side. */
export type InstanceSide = number | 'both';

export interface Partition {
  /** A side without nodes holds only clients, which then reach no node. */
  readonly sides: readonly NodeGroup[];
  /** The side of each instance of the clients. */
  readonly clients: readonly InstanceSide[];
  /** Drops only the traffic that leaves the first of two sides. */
  readonly isOneWay?: boolean;
}

/** The part of a run's summary that says where the nodes and the clients are. */
export interface RunPlacement {
  readonly nodes: readonly NodeSummary[];
  readonly clients: Pick<ClientsSummary, 'instances' | 'sites'>;
}

type Cut = FaultInput<'link.cut'>;

/** An instance is on the side that has its whole site. Any other instance reaches both sides. */
export function defaultClientSides(
  { nodes, clients }: RunPlacement,
  sides: readonly NodeGroup[],
): readonly InstanceSide[] {
  if (clients.sites === undefined) return (clients.instances ?? [0]).map(() => 'both');
  const machines = sides.map((side) => side.map((node) => nodes[node]?.machine ?? -1));
  return clients.sites.map((site) => {
    const own = nodes.filter((node) => node.site === site && !isRemoved(node));
    const side = findGroupOfSite(
      machines,
      own.map(({ machine }) => machine),
    );
    return side < 0 ? 'both' : side;
  });
}

/** The two sides of the partition that separates a group from all other nodes. */
export function sidesAround({ nodes }: RunPlacement, group: NodeGroup): readonly NodeGroup[] {
  const members = new Set(group);
  return [
    group,
    nodes.flatMap((one) => (isRemoved(one) || members.has(one.index) ? [] : one.index)),
  ];
}

/**
 * Returns the cuts that separate the sides. They depend neither on the order of the nodes nor, except
 * for a one-way partition, on that of the sides. There are none if the partition separates nothing.
 */
export function partitionInputs(placement: RunPlacement, partition: Partition): readonly Cut[] {
  const { clients, isOneWay = false } = partition;
  const sides = partition.sides.map((nodes, side) => ({
    nodes: ascending(nodes),
    instances: [...clients.keys()].filter((instance) => clients[instance] === side),
  }));
  const ordered = isOneWay ? sides : sides.toSorted(bySize);
  return ordered.flatMap((from, at) => {
    const later = ordered.slice(at + 1);
    const to = {
      nodes: ascending(later.flatMap(({ nodes }) => nodes)),
      instances: ascending(later.flatMap(({ instances }) => instances)),
    };
    if (from.nodes.length === 0 || to.nodes.length + to.instances.length === 0) return [];
    return cutBetween(placement, from, to, { count: clients.length, isOneWay });
  });
}

interface Side {
  readonly nodes: NodeGroup;
  readonly instances: readonly number[];
}

/** The first group of a cut must have a node, so a side without nodes comes last. */
function bySize({ nodes: a }: Side, { nodes: b }: Side): number {
  if (a.length === 0 || b.length === 0) return b.length - a.length;
  return a.length - b.length || (a[0] ?? 0) - (b[0] ?? 0);
}

/** Mentions the clients only if the engine would not put them on these sides by itself. */
function cutBetween(
  placement: RunPlacement,
  from: Side,
  to: Side,
  { count, isOneWay }: { readonly count: number; readonly isOneWay: boolean },
): Cut {
  const ways = isOneWay ? 'one' : 'both';
  const cut = { type: 'link.cut', from: from.nodes, to: to.nodes, ways, clients: false } as const;
  const defaults = defaultClientSides(placement, [from.nodes, to.nodes]);
  const isDefault = [from, to].every(
    ({ instances }, side) =>
      instances.join() === [...defaults.keys()].filter((at) => defaults[at] === side).join(),
  );
  if (isDefault) return cut;
  if (from.instances.length + to.instances.length === 0) return { ...cut, sparesClients: true };
  // `clients` also covers redis-cli and real clients, which are with the instances unless those are in sites.
  if (placement.clients.sites === undefined) {
    if (to.instances.length === count) return { ...cut, clients: true };
    if (from.instances.length === count && !isOneWay)
      return { ...cut, from: to.nodes, to: from.nodes, clients: true };
  }
  return {
    ...cut,
    ...(from.instances.length > 0 && { fromInstances: from.instances }),
    ...(to.instances.length > 0 && { toInstances: to.instances }),
  };
}

function ascending(numbers: readonly number[]): readonly number[] {
  return numbers.toSorted((a, b) => a - b);
}
