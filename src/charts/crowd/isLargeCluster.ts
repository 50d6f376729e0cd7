import { FEW_NODES_MAX } from '../../protocol/Frame.ts';

/**
 * Whether a run is large enough to be shown by sites and abnormal nodes. This is a separate file so
 * that the initial bundle can check it and load the rest on demand.
 */
export function isLargeCluster(nodeCount: number): boolean {
  return nodeCount > FEW_NODES_MAX;
}
