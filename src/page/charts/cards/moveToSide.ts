/** Changes the sides of a partition, as dragging a node or an instance of the clients does. */
import {
  defaultClientSides,
  partitionInputs,
  type InstanceSide,
  type Partition,
} from '../../../model/protocol/network/Partition.ts';
import {
  cutsBetween,
  onlySideOf,
  type NodeGroup,
} from '../../../model/protocol/network/Reachability.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { WorldInput } from '../../../model/protocol/WorldInput.ts';
import { instanceEnd } from './clientEnds.ts';

type Present = Pick<RunSummary, 'nodes' | 'reachability' | 'clients'>;

/**
 * Returns the partition after some nodes, with the other nodes of their machines, have moved to
 * another side, or null if it would stay the same. The clients keep their sides, or take their
 * default sides if there was no partition.
 *
 * @param nodes nodes, or the end of one instance of the clients
 * @param target an index into `sides`, or -1 for a new side. For an instance, -1 means every side.
 */
export function partitionAfterMove(
  present: Present,
  sides: readonly NodeGroup[],
  nodes: NodeGroup,
  target: number,
): Partition | null {
  const machines = new Set(nodes.map((node) => present.nodes[node]?.machine));
  const moved = sides.flat().filter((node) => machines.has(present.nodes[node]?.machine));
  const destination = target < 0 ? sides.length : target;
  const all = [...sides, []].map((side, at) => [
    ...side.filter((node) => !moved.includes(node)),
    ...(at === destination ? moved : []),
  ]);
  const next = all.filter(({ length }) => length > 0);
  const before = clientSidesOf(present, sides);
  const kept = before.map((own, instance): InstanceSide => {
    const wanted = target < 0 ? 'both' : target;
    const side = nodes.includes(instanceEnd(instance)) ? wanted : own;
    // An instance follows the last nodes of its side.
    return side === 'both' ? side : next.indexOf(all[all[side]?.length ? side : destination] ?? []);
  });
  const partition = {
    sides: next,
    clients: sides.length > 1 ? kept : defaultClientSides(present, next),
  };
  const [now, then] = [{ sides, clients: before }, partition].map((one) =>
    JSON.stringify(partitionInputs(present, one)),
  );
  return now === then ? null : partition;
}

/** Returns the inputs that replace the present partition with that of `partitionAfterMove`. */
export function moveToSide(
  present: Present,
  sides: readonly NodeGroup[],
  nodes: NodeGroup,
  target: number,
): readonly WorldInput[] {
  const partition = partitionAfterMove(present, sides, nodes, target);
  if (partition === null) return [];
  const heals = cutsBetween(present.reachability, sides).map((fault): WorldInput => ({
    type: 'link.heal',
    fault,
  }));
  return [...heals, ...partitionInputs(present, partition)];
}

function clientSidesOf(
  { reachability, clients }: Present,
  sides: readonly NodeGroup[],
): readonly InstanceSide[] {
  return (clients.instances ?? [0]).map((_, instance) => {
    const side = onlySideOf(reachability, sides, instance);
    return side < 0 ? 'both' : side;
  });
}
