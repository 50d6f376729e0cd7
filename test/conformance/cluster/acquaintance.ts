/** Determines which nodes can meet, from their views when they last converged. */
import { myself } from './openMatters.ts';
import type { Standing } from './Standing.ts';
import type { Table } from './Table.ts';

/** Running nodes that a node does not know, and may meet. */
export function strangersOf({ tables }: Standing, node: number): number[] {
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
