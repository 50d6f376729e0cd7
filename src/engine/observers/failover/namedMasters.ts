/** Finds the node that the Sentinels name as the master of each node's shard. */
import type { NodeIndex } from '../../../protocol/WorldInput.ts';
import type { World } from '../../kernel/World.ts';
import { currentMaster, newestRecords } from '../../ledger/replacedMasters.ts';
import type { SavedMaster } from '../../ledger/unannouncedMasters.ts';
import { everyNode } from '../../topology/identity.ts';
import { dataShardOf } from '../lastWrites/shardHistories.ts';

/**
 * Returns, for each node, the master in the newest Sentinel configuration for its shard, or -1. That
 * master may have stopped or become a replica since.
 *
 * @param saved the masters in the files of stopped Sentinels, which count for a master name that no
 *   running Sentinel monitors
 */
export function namedMasters(world: World, saved: readonly SavedMaster[]): readonly NodeIndex[] {
  const records = newestRecords(world);
  const named = [
    ...saved.filter(({ name }) => !records.has(name)).map(({ node }) => node),
    ...[...records.values()].map((record) => currentMaster(world, record)),
  ].filter((node) => node >= 0);
  const byShard = new Map(named.map((node) => [dataShardOf(world, node), node]));
  return everyNode(world).map((node) =>
    named.includes(node) ? node : (byShard.get(dataShardOf(world, node)) ?? -1),
  );
}
