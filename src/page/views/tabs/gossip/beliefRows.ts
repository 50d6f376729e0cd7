import { differencesOf } from '../../../../model/protocol/beliefLists.ts';
import { CELL_BITS, type Beliefs } from '../../../../model/protocol/Beliefs.ts';
import type { CsvCell, Rows } from '../../../../model/base/csv.ts';
import { isObserving, readBelief } from '../../../charts/failureDetection/beliefMatrix.ts';
import { Belief } from '../../../../model/protocol/Frame.ts';
import { beliefTableStore } from './beliefTable.ts';
import type { RunSession } from '../../../store/session/session.ts';

type NameOf = (node: number) => string;

const HEAD = ['observer', 'subject', 'belief', 'linked'];
const NAMES = new Map<number, string>(Object.entries(Belief).map(([name, code]) => [code, name]));

/** Returns each running node's view of every other node, as rows for CSV export. */
export function beliefRows(session: RunSession, nameOf: NameOf): Rows {
  const { table } = beliefTableStore.get(session);
  if (table === null) return [HEAD];
  const { beliefs, nodeCount } = table;
  const nodes = Array.from({ length: nodeCount }, (_, node) => node);
  const observers = nodes.filter((node) => isObserving(table.nodes, node));
  return rowsOf(beliefs, nodeCount, observers, nameOf, (observer) =>
    nodes.filter((node) => node !== observer),
  );
}

/**
 * Exports the failure detection matrix of a large cluster. The matrix has up to a million pairs, so
 * only those that are not healthy and connected are included.
 */
export function differingRows(
  beliefs: Beliefs,
  nodeCount: number,
  observers: readonly number[],
  nameOf: NameOf,
): Rows {
  return rowsOf(beliefs, nodeCount, observers, nameOf, (observer) =>
    Array.from(differencesOf(beliefs, nodeCount, observer) ?? [], (word) => word >> CELL_BITS),
  );
}

function rowsOf(
  beliefs: Beliefs,
  nodeCount: number,
  observers: readonly number[],
  nameOf: NameOf,
  subjectsOf: (observer: number) => readonly number[],
): Rows {
  const rows: CsvCell[][] = [HEAD];
  for (const observer of observers)
    for (const subject of subjectsOf(observer)) {
      const { belief, isLinked } = readBelief(beliefs, nodeCount, observer, subject);
      rows.push([nameOf(observer), nameOf(subject), NAMES.get(belief) ?? null, Number(isLinked)]);
    }
  return rows;
}
