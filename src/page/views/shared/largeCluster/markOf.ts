import { tintOf } from '../../../charts/large/groupLargeCluster.ts';
import { isLargeCluster } from '../../../charts/large/isLargeCluster.ts';
import { shardMark, type ShardMark } from '../../../charts/shardMark.ts';
import { largeClusterNow } from './largeClusterNow.ts';
import type { RunSession } from '../../../store/session/session.ts';

/**
 * Returns a shard's hue and pattern in the open run. In a large cluster, they match the shard's
 * appearance in the topology view.
 */
export function markOf(session: RunSession, shard: number): ShardMark {
  const cluster = isLargeCluster(session.state.summary?.nodes.length ?? 0)
    ? largeClusterNow(session)
    : null;
  const first = cluster?.shards[shard]?.nodes[0];
  return shardMark(cluster === null || first === undefined ? shard : tintOf(cluster, first));
}
