/**
 * Reads the output of `redis-cli --cluster check`, `create` and `fix`, which describe each node in
 * two or three lines.
 *
 * Source: redis 7.0.15, redis-cli.c, clusterManagerNodeInfo.
 */
import type { SlotRange } from '../../../protocol/RunSetup.ts';
import type { InputText } from '../InputText.ts';
import type { Findings } from '../TextReading.ts';
import { nodeAt, type NodeLine } from './NodeLine.ts';

const HEAD = /^\s*[MS]: ([0-9a-f]{40}) \[?([^\s\]]*)\]?:(\d{1,5})\s*$/;
const SLOTS = /^\s*slots:\s*(?:([\d,[\]-]*)\s)?/;
const MASTER = /^\s*replicates ([0-9a-f]{40})/;

export function readCheck({ lines }: InputText): Pick<Findings, 'nodes'> | null {
  const nodes = new Map<string, NodeLine>();
  let id = '';
  for (const line of lines) {
    const [, ownId, ip = '', port] = HEAD.exec(line) ?? [];
    if (ownId !== undefined) {
      id = ownId;
      // `redis-cli --cluster create` lists each node twice, first in its plan and then in the
      // result, so let the later entry replace the earlier one.
      nodes.set(id, nodeAt({ id, ip, port: Number(port) }, null, nodes.size));
    }
    const node = nodes.get(id);
    if (node === undefined) continue;
    const slots = SLOTS.exec(line)?.[1];
    const master = MASTER.exec(line)?.[1];
    if (slots !== undefined) nodes.set(id, { ...node, slots: rangesIn(slots) });
    if (master !== undefined) nodes.set(id, { ...node, ...nodeAt(node, master, node.epoch - 1) });
  }
  return nodes.size === 0 ? null : { nodes: [...nodes.values()] };
}

/** Parses `[0-5460],[5462]`. Versions before 5.0 print no brackets. */
function rangesIn(text: string): readonly SlotRange[] {
  return [...text.matchAll(/(\d{1,5})(?:-(\d{1,5}))?/g)].map(
    ([, from, to = from]) => [Number(from), Number(to)] as const,
  );
}
