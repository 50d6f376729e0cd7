import { FEW_NODES_MAX } from '../../../../model/protocol/Frame.ts';
import type { CardsMoment } from './CardsMoment.ts';

/**
 * The nodes of a large cluster that the picture shows in detail. The simulation reports data only for
 * the shards that `followShard` asks for. Very long shards are cut off, each at the same length.
 */
export function followedNodes({ summary, present }: CardsMoment): readonly number[] {
  const reported = (summary.nodeData ?? []).filter(({ node }) => present.includes(node));
  const shards = [...new Set(reported.map(({ shard }) => shard))];
  const most = Math.floor(FEW_NODES_MAX / shards.length);
  return shards
    .flatMap((shard) => reported.filter((one) => one.shard === shard).slice(0, most))
    .map(({ node }) => node)
    .toSorted((a, b) => a - b);
}
