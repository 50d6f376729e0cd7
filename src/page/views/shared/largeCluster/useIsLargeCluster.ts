import { isLargeCluster } from '../../../charts/large/isLargeCluster.ts';
import { useRun } from '../../../store/session/context.ts';

/** Whether the open run has too many nodes to show each by name. */
export function useIsLargeCluster(): boolean {
  return useRun(({ summary }) => isLargeCluster(summary?.nodes.length ?? 0));
}
