/**
 * Counts the nodes of Redis's radix tree for a set of IDs. Keys of equal length always produce the
 * same tree, regardless of insertion and deletion order: a leaf for each key, a node at each fork,
 * and a node for each run of bytes in between.
 *
 * Source: redis 7.0.15, rax.c, raxGenericInsert, raxRemove. Rule XS5.
 */
import type { OrderedMap } from '../OrderedMap.ts';
import { ID_BYTES, type StreamId } from './streamId.ts';

export function radixNodes(ids: OrderedMap<unknown>): number {
  if (ids.size === 0) return 1;
  let nodes = ids.size;
  /** Depths of the forks above the latest leaf. */
  const forks: number[] = [];
  /** Counts the nodes between the latest leaf and its fork at `depth`; -1 means above the root. */
  const climbTo = (depth: number): void => {
    let below = ID_BYTES;
    while ((forks.at(-1) ?? -1) > depth) {
      const fork = forks.pop() as number;
      nodes += below > fork + 1 ? 2 : 1;
      below = fork;
    }
    if (below > depth + 1) nodes++;
    if ((forks.at(-1) ?? -1) < depth) forks.push(depth);
  };
  let previous = '';
  ids.each((_value, id) => {
    if (previous !== '') climbTo(sharedBytes(previous, id));
    previous = id;
  });
  climbTo(-1);
  return nodes;
}

function sharedBytes(a: StreamId, b: StreamId): number {
  let at = 0;
  while (a.charCodeAt(at) === b.charCodeAt(at)) at++;
  return at;
}
