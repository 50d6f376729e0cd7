import type { Tree } from '../../../../model/formats/yaml/Tree.ts';

/** Returns every key and every scalar in a tree, without marking any as read. */
export function listWords(tree: Tree): readonly string[] {
  return [tree.peek, ...tree.entries.map(([key]) => key), ...tree.children.flatMap(listWords)];
}
