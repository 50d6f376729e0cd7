/** Describes the data of each node: its few keys, its files and its unsafe writes. */
import { holdsData } from '../../../model/protocol/deployment.ts';
import { FEW_KEYS_MAX, type NodeData, type StoredKey } from '../../../model/protocol/NodeData.ts';
import type { Inode } from '../disk/Disk.ts';
import type { World } from '../kernel/World.ts';
import { countIfAny } from '../ledger/countWrites.ts';
import type { WriteSpan } from '../ledger/WriteSpan.ts';
import { keyCount } from '../persistence/dataset.ts';
import { fileProvenance } from '../persistence/fileProvenance.ts';
import type { RdbContent } from '../persistence/PersistenceState.ts';
import type { ServerState } from '../server/ServerState.ts';
import { everyNode } from '../topology/identity.ts';
import { countFileKeys } from './keys/countFileKeys.ts';
import { dataFilesOf } from './keys/dataFilesOf.ts';
import { entryText, readable } from './keys/valueText.ts';
import { hasOwnWrites } from '../ledger/positions.ts';
import { dataShardOf, inFollowedShards } from '../kernel/Shards.ts';

/** @param followed in a large run, a node of each shard that is described */
export function nodeData(world: World, ...followed: readonly number[]): readonly NodeData[] {
  const { log } = world.ledger;
  const spans = countIfAny(world)?.chunks.flatMap((chunk) => chunk.spans) ?? [];
  const isFollowed = inFollowedShards(world, followed);
  return everyNode(world).flatMap((node) => {
    const shard = dataShardOf(world, node);
    if (!holdsData(world.processes[node]) || !isFollowed(node)) return [];
    const server = world.servers[node];
    const discarded = world.runtimeValues?.get(node)?.discarded ?? [];
    return {
      node,
      shard,
      ...countUnsafe(spans.filter(({ history }) => log.history(history).process === node)),
      keys: server ? fewKeysOf(server) : null,
      files: server ? null : filesOf(world, node),
      ...(!server && { fileKeys: countFileKeys(dataFilesOf(world, node)) }),
      ...(server && discarded.length > 0 && { discardedConfig: [...discarded] }),
    };
  });
}

function countUnsafe(spans: readonly WriteSpan[]): Pick<NodeData, 'atRisk' | 'lost'> {
  const sum = (isLost: boolean): number =>
    spans.reduce((all, { reason, writes }) => all + ((reason !== null) === isLost ? writes : 0), 0);
  return { atRisk: sum(false), lost: sum(true) };
}

function fewKeysOf(server: ServerState): readonly StoredKey[] | null {
  if (keyCount(server) > FEW_KEYS_MAX) return null;
  const found: StoredKey[] = [];
  for (const { index, keys } of server.keyspace.databases)
    for (let chunk = 0; chunk < keys.chunkCount; chunk++)
      for (const [key, entry] of keys.entriesOfChunk(chunk))
        found.push({
          key: (index > 0 ? `[${index}] ` : '') + readable(key),
          value: entryText(entry),
        });
  return found.toSorted((a, b) => (a.key < b.key ? -1 : 1));
}

function filesOf(world: World, node: number): NodeData['files'] {
  const files = dataFilesOf(world, node);
  if (files.length === 0) return 'none';
  const { log, exitPositions } = world.ledger;
  const last = exitPositions[node] ?? 0;
  if (files.some((file) => !hasOwnWrites(log, last, fileProvenance(file).position)))
    return 'complete';
  return files.every(isEmpty) ? 'empty' : 'older';
}

function isEmpty({ cached, tail }: Inode): boolean {
  const keys = (cached.shared as Partial<RdbContent> | null)?.dataset?.keys;
  return (keys === 0 || cached.bytes === 0) && (tail?.count ?? 0) === 0;
}
