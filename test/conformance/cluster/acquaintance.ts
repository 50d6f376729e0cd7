/**
 * Determines which nodes a script may join with CLUSTER MEET, based on their views when the cluster
 * last converged.
 */
import { myself } from './openDisagreements.ts';
import type { ClusterSnapshot } from './ClusterSnapshot.ts';
import type { Table } from './Table.ts';

/**
 * Returns the running nodes that the given node does not know and can be sent to with CLUSTER MEET.
 */
export function strangersOf({ tables }: ClusterSnapshot, node: number): number[] {
  const table = tables[node] as Table;
  return [...tables.keys()].filter((at) => {
    const other = tables[at];
    if (!other || table.lines.some(({ id }) => id === myself(other).id)) return false;
    return sharedEpochs(table, other) < 2;
  });
}

/**
 * When two clusters with several epoch collisions meet, the new epochs are assigned in random
 * order.
 */
function sharedEpochs(one: Table, other: Table): number {
  const [a, b] = [one, other].map(({ lines }) =>
    lines.filter(({ flags }) => flags.includes('master')).map(({ epoch }) => epoch),
  ) as [string[], string[]];
  return a.filter((epoch) => b.includes(epoch)).length;
}
