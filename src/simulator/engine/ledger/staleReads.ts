/**
 * Detects stale reads of the workload: a read is stale when it returns a value older than a write
 * that was acknowledged before the read began. Each value of the workload carries the sequence
 * number of the write that made it.
 */
import { identitiesOf, writeIn } from '../keyspace/workloadValues.ts';
import { keyText } from '../keyspace/workloadKeys.ts';
import type { World } from '../kernel/World.ts';
import { isString, textOf } from '../keyspace/Entry.ts';
import type { ServerState } from '../server/ServerState.ts';
import type { Ledger } from './Ledger.ts';
import { KeyField, LedgerKeys } from './LedgerKeys.ts';
import { nodeAt } from '../connections/endpoints.ts';
import type { Call } from '../server/dispatch/CommandSpec.ts';
import { countEvent, currentMeter } from '../server/statistics/measureLoad.ts';
import { masterNodeOf } from '../topology/identity.ts';
import { keyId } from './keyIds.ts';
import { EntryFlag, type WriteLog } from './WriteLog.ts';

/**
 * Maximum number of out-of-order writes that are remembered (`Ledger.lateWrites`). A read can
 * return such a write only if the read and the write were in flight at about the same time.
 */
const LATE_WRITES_MAX = 4_096;

export function noteWorkloadWrite({ keys, lateWrites }: Ledger, key: number, write: number): void {
  const newest = keys.get(key, KeyField.newest);
  if (write >= newest) return keys.set(key, KeyField.newest, write);
  lateWrites.set(write, newest);
  if (lateWrites.size > LATE_WRITES_MAX)
    lateWrites.delete(lateWrites.keys().next().value as number);
}

/**
 * Clears a workload key's last acknowledged write, so that reads of the key are not reported as
 * stale. Used when another client has changed the key or the write is known to be lost.
 */
export function forgetKey({ keys }: Ledger, id: number): void {
  if (id >= 0 && keys.get(id, KeyField.acked) !== 0) keys.set(id, KeyField.acked, 0);
}

/** Records that a key's current value was evicted or will expire. */
export function noteVolatile({ keys }: Ledger, id: number): void {
  const newest = id < 0 ? 0 : keys.get(id, KeyField.newest);
  if (newest !== 0) keys.set(id, KeyField.volatile, newest);
}

/** Whether eviction or expiry can explain that a key is missing after this write. */
export function mayBeGone({ keys }: Ledger, key: number, write: number): boolean {
  return write <= keys.get(key, KeyField.volatile);
}

export function forgetAllKeys(ledger: Ledger): void {
  ledger.keys = new LedgerKeys();
}

/**
 * Once a write is known to be lost, a read that returns the previous value does not count as stale.
 */
export function forgetLostWrite(ledger: Ledger, serial: number): void {
  const id = ledger.log.key(serial);
  if (id >= 0 && ledger.keys.get(id, KeyField.ackedSerial) === serial) forgetKey(ledger, id);
}

export function checkRead(
  world: World,
  key: number,
  expected: number,
  value: string | null,
  endpoint: number,
): void {
  const { ledger } = world;
  const write = findStaleWrite(ledger, key, expected, value);
  world.trace.onRead?.(key, write);
  if (write === null) return;
  const server = world.servers[nodeAt(world, endpoint)];
  ledger.staleReads++;
  if (!server) return;
  countEvent(world, server, 'staleReads');
  currentMeter(world, server).lastStaleRead = { key: keyText(key), got: write, missed: expected };
}

/** The write whose value a stale read returned, which is 0 for a missing key. Null if the read is fresh. */
function findStaleWrite(
  ledger: Ledger,
  key: number,
  expected: number,
  value: string | null,
): number | null {
  if (expected === 0 || (value === null && mayBeGone(ledger, key, expected))) return null;
  const write = value === null ? 0 : writeOfValue(ledger, key, value);
  const isStale = isOlder(ledger, write, expected) && ledger.keys.get(key, KeyField.acked) !== 0;
  return isStale ? write : null;
}

function isUnreplicated(
  log: WriteLog,
  master: ServerState,
  replica: ServerState,
  serial: number,
): boolean {
  return (
    log.holds(master.provenance.position, serial) && !log.holds(replica.provenance.position, serial)
  );
}

/** A real client's read is compared with at most this many of the newest writes. */
const SEARCHED_WRITES_MAX = 512;

/** A real client's read is stale if the replica lacks an acknowledged write to its key. */
export function checkExternalRead({ world, server, client }: Call, key: string): void {
  const { log } = world.ledger;
  const master = world.servers[masterNodeOf(world, server.process)];
  if (!master) return;
  const { position } = master.provenance;
  const first = Math.max(log.start, server.provenance.position + 1, position - SEARCHED_WRITES_MAX);
  const id = keyId(client.db, key);
  for (let serial = position; serial >= first; serial--) {
    if (log.key(serial) !== id || !log.has(serial, EntryFlag.acked)) continue;
    if (!isUnreplicated(log, master, server, serial)) continue;
    world.ledger.staleReads++;
    return countEvent(world, server, 'staleReads');
  }
}

/**
 * Whether the write that a read returned is older than the `expected` write. A write that was sent
 * earlier but executed later is a valid overwrite, so it does not count as older.
 */
export function isOlder({ lateWrites }: Ledger, write: number, expected: number): boolean {
  return write >= 0 && write < expected && (lateWrites.get(write) ?? 0) < expected;
}

/**
 * The sequence number of the write that produced a value, or -1 if it is not a workload value. A
 * value that is too short to identify one write maps to the newest matching write.
 */
function writeOfValue({ keys }: Ledger, key: number, value: string): number {
  const parsed = writeIn(key, value);
  if (parsed < 0) return parsed;
  const modulus = identitiesOf(value.length);
  const laps = Math.floor((keys.get(key, KeyField.newest) - parsed) / modulus);
  return parsed + Math.max(0, laps) * modulus;
}

/**
 * The sequence number of the write whose value a server holds for a workload key, even if the key
 * has expired. Returns 0 if the key is missing, or -1 if another client wrote the value.
 */
export function storedWrite(world: World, server: ServerState, key: number): number {
  const entry = server.keyspace.databases[0]?.get(keyText(key));
  if (entry === undefined) return 0;
  return isString(entry.value) ? writeOfValue(world.ledger, key, textOf(entry.value)) : -1;
}
