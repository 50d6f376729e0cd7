/**
 * Counts lost keys that the write ledger cannot account for, because no acknowledged write created
 * them: keys from a loaded file, or from DEBUG POPULATE.
 */
import { holdsData } from '../../../model/protocol/deployment.ts';
import type { World } from '../kernel/World.ts';
import { ServingNodes } from '../ledger/ServingNodes.ts';
import type { ServerState } from '../server/ServerState.ts';
import { Ownership } from '../ledger/ownership/Ownership.ts';

/**
 * Returns the number of keys without a TTL that clients could rely on in `before`, and cannot in
 * `after`, which is a later state of the same run. Only nodes with more keys than there are
 * acknowledged writes are examined, and only if they have since stopped serving or have fewer keys.
 */
export function countLostKeys(before: World, after: World): number {
  const hasUnrecordedKeys = (server: ServerState | null): boolean =>
    server !== null && holdsData(server) && keyCount(server) > before.ledger.acked;
  if (!before.servers.some(hasUnrecordedKeys)) return 0;
  const holders = servingServers(after);
  const lost = new Set<string>();
  for (const server of servingServers(before).filter(hasUnrecordedKeys)) {
    const later = holders.find(({ process }) => process === server.process);
    if (later !== undefined && keyCount(later) >= keyCount(server)) continue;
    for (const { index, keys, expires } of server.keyspace.databases)
      for (let chunk = 0; chunk < keys.chunkCount; chunk++)
        for (const [key] of keys.entriesOfChunk(chunk)) {
          const isHeld = holders.some(({ keyspace }) => keyspace.databases[index]?.keys.has(key));
          if (!isHeld && !expires.has(key)) lost.add(`${index} ${key}`);
        }
  }
  return lost.size;
}

function keyCount({ keyspace }: ServerState): number {
  return keyspace.databases.reduce((sum, { size }) => sum + size, 0);
}

export function servingServers(world: World): readonly ServerState[] {
  const { anySlot, byOwner } = new ServingNodes(world, new Ownership(world));
  const nodes = new Set([...anySlot, ...[...byOwner.values()].flat()]);
  return [...nodes].flatMap((node) => world.servers[node] ?? []);
}
