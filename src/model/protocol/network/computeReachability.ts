/**
 * Computes which nodes the network faults separate. A fault names nodes, but it applies to their
 * machines. The nodes are put into a few groups, so that a large cluster needs no table of all pairs.
 */
import type { LinkFault, NodeIndex } from '../WorldInput.ts';
import { ALL_REACHABLE, PLANE_BITS, type Reachability, type NodeGroup } from './Reachability.ts';
import { INSTANCES_MAX } from '../limits.ts';
import { NO_INSTANCE, sideOfInstance } from './sideOfInstance.ts';

/**
 * @param machineOf the machine of each node
 * @param removed the nodes that have left the deployment, and so are on no side
 * @param hasOwnConsole whether redis-cli has a machine of its own, because the clients are in sites
 */
export function computeReachability(
  machineOf: readonly number[],
  named: readonly LinkFault[],
  removed: NodeGroup = [],
  hasOwnConsole = false,
): Reachability {
  if (named.length === 0) return ALL_REACHABLE;
  const faults = named.flatMap((fault) => applyToMachines(machineOf, fault));
  const cuts = faults.filter(({ kind }) => kind === 'cut');
  const groupOf = groupNodes(machineOf.length, cuts);
  const dropped = tabulateDrops(groupOf, cuts);
  const cutFrom = (instance: number): NodeGroup => findCutOff(machineOf, named, instance);
  const namesInstance = named.some((fault) => fault.fromInstances ?? fault.toInstances);
  return {
    faults: faults.map((fault) => withoutNodes(fault, removed)),
    groupOf,
    dropped,
    sides: findSides(groupOf, dropped, removed),
    cutFromClients: cutFrom(hasOwnConsole ? NO_INSTANCE : 0),
    ...(namesInstance && {
      cutFromInstances: Array.from({ length: INSTANCES_MAX }, (_, at) => cutFrom(at)),
    }),
  };
}

/** An end that has only removed nodes keeps them, because an empty end would stand for the clients. */
function withoutNodes(fault: LinkFault, removed: NodeGroup): LinkFault {
  if (removed.length === 0) return fault;
  const [from = [], to = []] = [fault.from, fault.to].map((nodes) => {
    const present = nodes.filter((node) => !removed.includes(node));
    return present.length > 0 ? present : nodes;
  });
  return { ...fault, from, to };
}

function findCutOff(
  machineOf: readonly number[],
  faults: readonly LinkFault[],
  instance: number,
): NodeGroup {
  const opposite = faults.flatMap((fault) => {
    const side = sideOfInstance(fault, instance);
    if (fault.kind !== 'cut' || fault.plane === 'bus' || side === 'neither') return [];
    return side === 'from' ? fault.to : fault.from;
  });
  const machines = new Set(opposite.map((node) => machineOf[node]));
  return [...machineOf.keys()].filter((node) => machines.has(machineOf[node]));
}

/** A machine that is named at both ends is separated from both, but still reaches itself. */
function applyToMachines(machineOf: readonly number[], fault: LinkFault): readonly LinkFault[] {
  const machinesOf = (nodes: NodeGroup): Set<number> =>
    new Set(nodes.map((node) => machineOf[node] ?? -1));
  const nodesOn = (machines: ReadonlySet<number>): NodeGroup =>
    [...machineOf.keys()].filter((node) => machines.has(machineOf[node] ?? -1));
  const senders = machinesOf(fault.from);
  const receivers = machinesOf(fault.to);
  const shared = [...senders].filter((machine) => receivers.has(machine));
  for (const machine of shared) senders.delete(machine);
  const parts = [{ ...fault, from: nodesOn(senders), to: nodesOn(receivers) }];
  for (const machine of shared) {
    receivers.delete(machine);
    parts.push({ ...fault, from: nodesOn(new Set([machine])), to: nodesOn(receivers) });
    // A part in both directions already covers the packets from the later machines to this one.
    if (fault.ways === 'one') receivers.add(machine);
  }
  return parts.filter(
    ({ from, to, clients, toInstances }) =>
      from.length > 0 && (to.length > 0 || clients || toInstances),
  );
}

function groupNodes(nodeCount: number, cuts: readonly LinkFault[]): readonly number[] {
  let groupOf = Array.from({ length: nodeCount }, () => 0);
  for (const { from, to } of cuts) {
    const ends = new Uint8Array(nodeCount);
    for (const node of from) ends[node] = 1;
    for (const node of to) ends[node] = 2;
    const numbers = new Map<number, number>();
    groupOf = groupOf.map((group, node) => {
      const key = group * 3 + (ends[node] ?? 0);
      if (!numbers.has(key)) numbers.set(key, numbers.size);
      return numbers.get(key) ?? 0;
    });
  }
  return groupOf;
}

function tabulateDrops(
  groupOf: readonly number[],
  cuts: readonly LinkFault[],
): Reachability['dropped'] {
  const length = Math.max(0, ...groupOf) + 1;
  const dropped = Array.from({ length }, () => Array.from({ length }, () => 0));
  const groupsOf = (nodes: NodeGroup): ReadonlySet<number> =>
    new Set(nodes.map((node) => groupOf[node] ?? 0));
  const mark = (from: NodeGroup, to: NodeGroup, bits: number): void => {
    const receivers = groupsOf(to);
    for (const sender of groupsOf(from)) {
      const row = dropped[sender] as number[];
      for (const receiver of receivers) row[receiver] = (row[receiver] ?? 0) | bits;
    }
  };
  for (const { from, to, ways, plane } of cuts) {
    mark(from, to, PLANE_BITS[plane ?? 'all']);
    if (ways === 'both') mark(to, from, PLANE_BITS[plane ?? 'all']);
  }
  return dropped;
}

function findSides(
  groupOf: readonly number[],
  dropped: Reachability['dropped'],
  removed: NodeGroup,
): readonly NodeGroup[] {
  const isSevered = (a: number, b: number): boolean =>
    dropped[a]?.[b] === PLANE_BITS.all && dropped[b]?.[a] === PLANE_BITS.all;
  const present = [...groupOf.keys()].filter((node) => !removed.includes(node));
  const unplaced = new Set(present.map((node) => groupOf[node] ?? 0));
  const sides: NodeIndex[][] = [];
  for (const first of unplaced) {
    const groups = new Set([first]);
    for (const group of groups) {
      unplaced.delete(group);
      for (const other of unplaced) if (!isSevered(group, other)) groups.add(other);
    }
    sides.push(present.filter((node) => groups.has(groupOf[node] ?? 0)));
  }
  return sides.length > 1 ? sides : [];
}
