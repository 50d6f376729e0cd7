import type { RunSummary } from '../../../protocol/Summary.ts';
import type { NodeFacts } from '../../../store/nodeFacts.ts';

/**
 * Whether the deployment has a replica, or started with one. Shards keep their initial members, so
 * the views of replication stay when the last replica is promoted.
 */
export function hasReplicas(summary: RunSummary | null, nodes: readonly NodeFacts[]): boolean {
  return (
    summary?.shards.some((shard) => shard.nodes.length > 1) === true ||
    nodes.some(({ isMaster, isSentinel }) => !isMaster && !isSentinel)
  );
}
