import type { World } from '../../kernel/World.ts';
import { keySlot } from '../../keyspace/keySlot.ts';
import { keyId } from '../../ledger/keyIds.ts';
import { KeyField } from '../../ledger/LedgerKeys.ts';
import { Ownership } from '../../ledger/ownership/Ownership.ts';
import { ServingNodes } from '../../ledger/ServingNodes.ts';
import { servingServers } from '../countLostKeys.ts';

/**
 * Returns the share of the keys without a TTL in `before` whose data is gone in `after`, which is a later
 * state of the same run. The share is null if there were no such keys.
 *
 * The workload keeps writing its keys, so a key also counts if it exists again after its value was lost.
 */
export function lostKeyShare(before: World, after: World): number | null {
  const serving = new ServingNodes(after, new Ownership(after));
  let all = 0;
  let lost = 0;
  for (const [db, keys] of listLastingKeys(before))
    for (const key of keys) {
      all++;
      if (!isHeld(after, serving, db, key) || hasLostValue(before, after, keyId(db, key))) lost++;
    }
  return all === 0 ? null : lost / all;
}

function listLastingKeys(world: World): ReadonlyMap<number, ReadonlySet<string>> {
  const byDatabase = new Map<number, Set<string>>();
  for (const server of servingServers(world))
    for (const { index, keys, expires } of server.keyspace.databases) {
      const lasting = byDatabase.get(index) ?? new Set();
      byDatabase.set(index, lasting);
      for (let chunk = 0; chunk < keys.chunkCount; chunk++)
        for (const [key] of keys.entriesOfChunk(chunk)) if (!expires.has(key)) lasting.add(key);
    }
  return byDatabase;
}

function isHeld({ servers }: World, serving: ServingNodes, db: number, key: string): boolean {
  const slot = keySlot(key);
  const holds = (node: number): boolean =>
    servers[node]?.keyspace.databases[db]?.keys.has(key) === true;
  const groups = [serving.byOwner.get(serving.ownerOf(slot)), serving.importers.get(slot)];
  return [...groups, serving.anySlot].some((nodes) => nodes?.some(holds));
}

/** Whether the last write to a key of the workload that was acknowledged in `before` is lost in `after`. */
function hasLostValue(
  { ledger: { keys } }: World,
  { ledger: { log } }: World,
  id: number,
): boolean {
  const hasValue = id >= 0 && keys.get(id, KeyField.acked) !== 0;
  return hasValue && log.reasonCode(keys.get(id, KeyField.ackedSerial)) !== 0;
}
