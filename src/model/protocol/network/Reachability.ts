/**
 * The engine's report of which nodes can reach each other, and the functions that look it up. It
 * describes only the network, so a node that is down can still be reached.
 */
import type { CutPlane, LinkFault, NodeIndex } from '../WorldInput.ts';

export type NodeGroup = readonly NodeIndex[];

export interface Reachability {
  /**
   * The active faults, each with all the nodes of the machines that it affects. No machine is at
   * both ends, so a fault that named one machine twice has several entries with the same ID.
   */
  readonly faults: readonly LinkFault[];
  /** Each node's group. Every cut treats the nodes of a group alike. An unlisted node is in group 0. */
  readonly groupOf: readonly number[];
  /** For each sending and each receiving group, the `PLANE_BITS` of the packets that are dropped. */
  readonly dropped: readonly (readonly number[])[];
  /** The sets of nodes between which no packet passes. There are none or at least two. */
  readonly sides: readonly NodeGroup[];
  /** The nodes that are cut off from redis-cli. It is with the first instance of the clients, unless that is in a site. */
  readonly cutFromClients: NodeGroup;
  /** The same for each possible instance. Absent if every instance has the same cuts as redis-cli. */
  readonly cutFromInstances?: readonly NodeGroup[];
}

export const PLANE_BITS = { bus: 1, data: 2, all: 3 } as const;

export const ALL_REACHABLE: Reachability = {
  faults: [],
  groupOf: [],
  dropped: [[0]],
  sides: [],
  cutFromClients: [],
};

export function cutFromInstance(network: Reachability, instance: number): NodeGroup {
  return network.cutFromInstances?.[instance] ?? network.cutFromClients;
}

/** The index of the only side of a partition that an instance of the clients reaches, or else -1. */
export function onlySideOf(
  network: Reachability,
  sides: readonly NodeGroup[],
  instance: number,
): number {
  const reached = [...sides.keys()].filter(
    (at) => !isCutFromSide(network, instance, sides[at] ?? []),
  );
  return sides.length > 1 && reached.length === 1 ? (reached[0] as number) : -1;
}

export function isCutFromSide(network: Reachability, instance: number, side: NodeGroup): boolean {
  return side.every((node) => cutFromInstance(network, instance).includes(node));
}

export function drops(
  { groupOf, dropped }: Reachability,
  sender: NodeIndex,
  receiver: NodeIndex,
  plane: CutPlane,
): boolean {
  const bits = dropped[groupOf[sender] ?? 0]?.[groupOf[receiver] ?? 0] ?? 0;
  return (bits & PLANE_BITS[plane]) !== 0;
}

/** Whether packets pass in both directions, which a TCP connection needs. */
export function areConnected(
  network: Reachability,
  a: NodeIndex,
  b: NodeIndex,
  plane: CutPlane,
): boolean {
  return !drops(network, a, b, plane) && !drops(network, b, a, plane);
}

/** Whether any packets between this node and another node are dropped. */
export function isPartitioned({ groupOf, dropped }: Reachability, node: NodeIndex): boolean {
  const own = groupOf[node] ?? 0;
  return dropped.some((row, other) => row[own] !== 0 || dropped[own]?.[other] !== 0);
}

/** Whether the network drops packets between any two nodes. */
export function hasPartition({ dropped }: Reachability): boolean {
  return dropped.some((row) => row.some((bits) => bits !== 0));
}

/** The faults that affect the packets from one node to another. */
export function faultsOn(
  { faults }: Pick<Reachability, 'faults'>,
  sender: NodeIndex,
  receiver: NodeIndex,
): readonly LinkFault[] {
  return faults.filter(
    ({ from, to, ways }) =>
      (from.includes(sender) && to.includes(receiver)) ||
      (ways === 'both' && from.includes(receiver) && to.includes(sender)),
  );
}

/** Sorts some nodes by their side of the partition. Without a partition, they are all on one side. */
export function sidesAmong({ sides }: Reachability, nodes: NodeGroup): readonly NodeGroup[] {
  return (sides.length === 0 ? [nodes.toSorted((a, b) => a - b)] : sides)
    .map((side) => side.filter((node) => nodes.includes(node)))
    .filter(({ length }) => length > 0);
}

/** The IDs of the cuts that must heal before these sides can reach each other. */
export function cutsBetween(
  { faults }: Reachability,
  sides: readonly NodeGroup[],
): readonly number[] {
  const crossing = faults.filter(
    ({ kind, from, to }) =>
      kind === 'cut' &&
      sides.some((a) => overlap(a, from) && sides.some((b) => b !== a && overlap(b, to))),
  );
  return [...new Set(crossing.map(({ id }) => id))];
}

/** The faults that these sides do not explain, such as a slow link or a cut within one side. */
export function faultsBesides(
  network: Reachability,
  sides: readonly NodeGroup[],
): readonly LinkFault[] {
  const between = cutsBetween(network, sides);
  return network.faults.filter(
    ({ id, from, to }) =>
      !between.includes(id) || sides.some((side) => overlap(side, from) && overlap(side, to)),
  );
}

function overlap(a: NodeGroup, b: NodeGroup): boolean {
  return a.some((node) => b.includes(node));
}
