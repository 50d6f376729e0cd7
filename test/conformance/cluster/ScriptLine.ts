/**
 * One step of a script, as text: a fault such as `kill 2`, or a node and a command such as `0:
 * CLUSTER MEET 127.0.0.1 port3`.
 *
 * In a command, `id3`, `former3` and `port3` stand for node 3's ID, its previous ID and its port.
 */
import type { Argv } from '../Family.ts';
import type { NodeAction } from './Side.ts';

/** `blink` is a pause that is shorter than the node timeout. */
export type ScriptLine =
  | { readonly kind: 'action'; readonly action: NodeAction | 'blink'; readonly node: number }
  | { readonly kind: 'command'; readonly node: number; readonly argv: Argv };

export interface Names {
  readonly firstPort: number;
  /** For each node, every node ID that it has had, oldest first. */
  readonly ids: readonly (readonly string[])[];
}

const UNKNOWN_ID = '0'.repeat(40);

export function readScriptLine(text: string, { firstPort, ids }: Names): ScriptLine {
  const [first = '', ...words] = text.split(' ');
  if (!first.endsWith(':'))
    return { kind: 'action', action: first as NodeAction | 'blink', node: Number(words[0]) };
  const argv = words.map((word) => {
    const [, what, node] = /^(id|former|port)(\d+)$/.exec(word) ?? [];
    if (what === undefined) return word;
    if (what === 'port') return String(firstPort + Number(node));
    return ids[Number(node)]?.at(what === 'id' ? -1 : -2) ?? UNKNOWN_ID;
  });
  return { kind: 'command', node: Number(first.slice(0, -1)), argv };
}
