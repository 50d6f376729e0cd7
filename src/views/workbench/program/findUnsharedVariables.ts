import type { syntaxTree } from '@codemirror/language';

const CONTAINERS = ['ArrayExpression', 'ObjectExpression', 'NewExpression'];

/** Returns the end of each top-level declaration that is mutable or holds a container. */
export function findUnsharedVariables(tree: ReturnType<typeof syntaxTree>): readonly number[] {
  return tree.topNode
    .getChildren('VariableDeclaration')
    .filter(
      (node) =>
        node.firstChild?.name !== 'const' ||
        CONTAINERS.some((name) => node.getChild(name) !== null),
    )
    .map(({ to }) => to);
}
