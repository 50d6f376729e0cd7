/** Finds the node that the Sentinels name as the master of a shard. */
import type { SentinelView } from '../../../protocol/sentinel/SentinelView.ts';
import type { NodeIndex } from '../../../protocol/WorldInput.ts';
import type { World } from '../../kernel/World.ts';

/**
 * Returns the master of a node's shard according to the configuration with the highest epoch, or
 * undefined if no running Sentinel monitors that shard.
 */
export function namedMaster(
  world: World,
  views: readonly SentinelView[],
  node: NodeIndex,
): NodeIndex | undefined {
  const shardOf = (one: NodeIndex): number | undefined => world.shared.processes[one]?.shard;
  return views
    .filter(({ address }) => shardOf(address) === shardOf(node))
    .toSorted((a, b) => b.configEpoch - a.configEpoch)[0]?.address;
}
