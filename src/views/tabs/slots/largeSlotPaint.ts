/**
 * Colours a large cluster's slot map as in the other views: by the site of each shard's initial
 * master, and by the shard's availability.
 */
import { tintOf, type LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import { mastersThat } from '../../../charts/large/slotShares.ts';
import {
  NodeMark,
  type ShardStatus,
  type ClusterStatus,
} from '../../../charts/large/ClusterStatus.ts';
import { shardMark } from '../../../charts/shardMark.ts';
import { GRID_SIDE } from '../../../charts/slots/slotGrid.ts';
import type { Surface } from '../../../ui/LiveCanvas.tsx';
import { statusFill, type Fill } from '../../shared/largeCluster/statusFill.ts';

const AVAILABILITY_OF_MARK: Readonly<Record<number, ShardStatus['availability']>> = {
  [NodeMark.serves]: 'served',
  [NodeMark.refuses]: 'refused',
  [NodeMark.stuck]: 'stuck',
};

/**
 * Maximum number of shards that get a pattern. With more shards than the map has rows, each shard's
 * stripe is too thin for a pattern.
 */
const PATTERNED_MAX = GRID_SIDE;
/**
 * If at most this many shards have no master, their slot ranges are outlined so that they stand out
 * on the slot map.
 */
const OUTLINED_MAX = 12;

/**
 * Returns a function that gives the slot map's fill for each slot owner. When the map shows one
 * node's view, an owner may be a master that has already been replaced, and its slots are drawn
 * faded.
 */
export function largeSlotPaint(
  surface: Surface,
  cluster: LargeCluster,
  { marks, shards }: ClusterStatus,
): (owner: number) => Fill {
  return (owner) => {
    const mark = shardMark(tintOf(cluster, owner));
    const pattern = shards.length > PATTERNED_MAX ? 'solid' : mark.pattern;
    return statusFill(
      surface,
      { ...mark, pattern },
      AVAILABILITY_OF_MARK[marks[owner] ?? -1] ?? 'waits',
    );
  };
}

export function outlinedOwners({ shards }: ClusterStatus): readonly number[] {
  return (['stuck', 'waits'] as const)
    .map((availability) => mastersThat(availability, shards))
    .flatMap((masters) => (masters.length > OUTLINED_MAX ? [] : masters));
}
