import type { Cell, Rows } from '../../base/csv.ts';
import { isObserving, readBelief } from '../../charts/beliefs/beliefMatrix.ts';
import { Belief } from '../../protocol/Frame.ts';
import { beliefTableStore } from './beliefTable.ts';

const NAMES = new Map<number, string>(Object.entries(Belief).map(([name, code]) => [code, name]));

/** What each node that runs believes of each other, for a file. */
export function beliefRows(nameOf: (node: number) => string): Rows {
  const rows: Cell[][] = [['observer', 'subject', 'belief', 'linked']];
  const { table } = beliefTableStore.getState();
  if (table === null) return rows;
  const nodes = Array.from({ length: table.nodeCount }, (_, node) => node);
  for (const observer of nodes.filter((node) => isObserving(table.nodes, node))) {
    for (const subject of nodes.filter((node) => node !== observer)) {
      const { belief, isLinked } = readBelief(table.beliefs, table.nodeCount, observer, subject);
      rows.push([nameOf(observer), nameOf(subject), NAMES.get(belief) ?? null, Number(isLinked)]);
    }
  }
  return rows;
}
