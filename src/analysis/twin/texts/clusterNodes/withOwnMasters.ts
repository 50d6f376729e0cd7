/** Corrects a node list with what each node says about its own master. */
import type { NodeLine } from './NodeLine.ts';
import { isOlder, type NodeList } from './NodeList.ts';

/**
 * Other nodes learn of CLUSTER REPLICATE and CLUSTER RESET only from later pings. Until then they
 * list the node with its earlier master, or as a replica without one. A node that has slots in
 * either line is not changed, because the lines may be from before and after a failover.
 *
 * @param ranked the lists of the cluster, the most reliable one first
 */
export function withOwnMasters(
  nodes: readonly NodeLine[],
  ranked: readonly NodeList[],
): readonly NodeLine[] {
  const current = ranked.filter((list) => list.epoch !== null && !isOlder(list, ranked[0] ?? list));
  const reports = new Map(current.toReversed().flatMap(({ own }) => (own ? [[own.id, own]] : [])));
  return nodes.map((node) => {
    const own = reports.get(node.id);
    if (own === undefined || own.slots.length + node.slots.length > 0) return node;
    const others = [...node.flags].filter((flag) => flag !== 'master' && flag !== 'slave');
    const role = own.flags.has('slave') ? 'slave' : 'master';
    return { ...node, master: own.master, flags: new Set([...others, role]) };
  });
}
