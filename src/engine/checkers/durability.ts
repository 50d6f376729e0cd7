/**
 * Checks the durability guarantee of an fsync policy: writes acknowledged long enough before a
 * crash must survive the restart. The caller determines that interval and ensures that only one
 * client wrote, so newer writes have higher sequence numbers.
 */
import type { World } from '../kernel/World.ts';
import { broken, type Finding } from './Finding.ts';
import { KeyField } from '../ledger/LedgerKeys.ts';
import { storedWrite } from '../ledger/staleReads.ts';

/**
 * Returns, for each key, the sequence number of the write that must survive a crash. This is the
 * key's newest acknowledged write if that is newer than `since`; otherwise it is the write given in
 * `held`.
 *
 * @param held for each key, the write whose value the server held at `since`; an acknowledged write
 *   from before `since` may already have been lost
 */
export function ackedWrites(
  world: World,
  held: readonly number[],
  since: number,
): readonly number[] {
  return held.map((write, key) => {
    const acked = world.ledger.keys.get(key, KeyField.acked);
    return acked > since ? acked : write;
  });
}

/**
 * For each key below `keySpace`, the sequence number of the write whose value the server holds, or
 * 0 if the key is missing.
 */
export function heldWrites(world: World, node: number, keySpace: number): readonly number[] {
  const server = world.servers[node];
  const keys = Array.from({ length: keySpace }, (_, key) => key);
  return keys.map((key) => (server ? Math.max(0, storedWrite(world, server, key)) : 0));
}

/**
 * Checks that a restarted server still has the writes that its fsync policy guarantees.
 *
 * @param promised the result of `ackedWrites` before the server stopped
 */
export function checkDurability(
  world: World,
  node: number,
  promised: readonly number[],
): Finding[] {
  const server = world.servers[node];
  if (!server || server.isLoading) return [broken('promises', `node ${node} has not started`)];
  const missing = promised.filter((write, key) => storedWrite(world, server, key) < write).length;
  if (missing === 0) return [];
  return [
    broken('promises', `${missing} keys lack a write that their policy of fsync had promised`),
  ];
}
