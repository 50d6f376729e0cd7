/**
 * Checks the promise of a policy of fsync: writes that were acknowledged long enough before an end are there after the
 * next start. The caller knows how long that is, and that one client alone wrote: its newer writes have higher numbers.
 */
import type { World } from '../kernel/World.ts';
import { broken, type Finding } from './Finding.ts';
import { KeyField } from '../ledger/LedgerKeys.ts';
import { storedWrite } from '../ledger/staleReads.ts';

/**
 * The newest write of each key that was acknowledged until now, if it came after `since`.
 *
 * @param held what a server held then: an earlier write may have been lost before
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

/** The write that a server holds of each key below `keySpace`; 0 = none. */
export function heldWrites(world: World, node: number, keySpace: number): readonly number[] {
  const server = world.servers[node];
  const keys = Array.from({ length: keySpace }, (_, key) => key);
  return keys.map((key) => (server ? Math.max(0, storedWrite(world, server, key)) : 0));
}

/** @param promised as `ackedWrites` told before the server ended */
export function checkPromise(world: World, node: number, promised: readonly number[]): Finding[] {
  const server = world.servers[node];
  if (!server || server.isLoading) return [broken('promises', `node ${node} has not started`)];
  const missing = promised.filter((write, key) => storedWrite(world, server, key) < write).length;
  if (missing === 0) return [];
  return [
    broken('promises', `${missing} keys lack a write that their policy of fsync had promised`),
  ];
}
