import { tintOf } from '../../charts/crowd/groupCrowd.ts';
import { isLargeCluster } from '../../charts/crowd/isLargeCluster.ts';
import { shardMark, type ShardMark } from '../../charts/shardMark.ts';
import { runStore } from '../../store/run.ts';
import { crowdNow } from './crowdNow.ts';

/**
 * Returns a shard's hue and pattern in the open run. In a large cluster, they match the shard's
 * appearance in the topology view.
 */
export function markOf(shard: number): ShardMark {
  const crowd = isLargeCluster(runStore.getState().summary?.nodes.length ?? 0) ? crowdNow() : null;
  const first = crowd?.shards[shard]?.nodes[0];
  return shardMark(crowd === null || first === undefined ? shard : tintOf(crowd, first));
}
