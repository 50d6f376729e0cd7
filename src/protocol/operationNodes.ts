import type { Operation } from './Operation.ts';
import type { NodeIndex } from './WorldInput.ts';

/** Every node that an operation names, beginning with its subject. */
export function listNamedNodes(operation: Operation): readonly NodeIndex[] {
  return [
    ...('node' in operation ? [operation.node] : []),
    ...('nodes' in operation ? operation.nodes : []),
    ...('replicas' in operation ? operation.replicas : []),
    ...('master' in operation ? [operation.master] : []),
    ...('source' in operation ? [operation.source] : []),
  ];
}
