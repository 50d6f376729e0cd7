/**
 * Looks up hashes and modifies them in place, with the resulting side effects.
 *
 * Source: redis 7.0.15, t_hash.c, hashTypeLookupWriteOrCreate.
 */
import { NO_EXPIRE, type Entry } from '../../keyspace/Entry.ts';
import { Hash, type HashLimits } from '../../keyspace/Hash.ts';
import type { Call } from '../../server/CommandSpec.ts';
import { Errors } from '../../server/errors.ts';
import type { ErrorReply } from '../../server/Reply.ts';
import type { ServerState } from '../../server/ServerState.ts';
import { changeInPlace } from '../../database/collections.ts';
import { selected } from '../../database/keyspaceSlice.ts';
import { signalModifiedKey, lookupKeyRead, setKey } from '../../database/lookup.ts';
import { notifyKeyspaceEvent, NotifyClass } from '../../database/notify.ts';

/**
 * Returns the listpack limits for hashes. Every hash write needs them, so the settings are read
 * with literal property names. A lookup by a variable name would take as long as the write itself.
 */
function hashLimits({ numbers }: ServerState): HashLimits {
  return {
    entries: numbers['hash-max-listpack-entries'] ?? 0,
    value: numbers['hash-max-listpack-value'] ?? 0,
  };
}

/** The hash in an entry, or undefined if the key does not exist. */
export function hashOf(entry: Entry | undefined): Hash | undefined | ErrorReply {
  if (entry === undefined) return undefined;
  return entry.value instanceof Hash ? entry.value : Errors.wrongType;
}

/** The hash at the command's key, for reading. */
export function readHash(call: Call): Hash | undefined | ErrorReply {
  return hashOf(lookupKeyRead(call, call.argv[1] as string));
}

/**
 * Sets fields of the hash at a key, creating it if necessary, and sends the keyspace notification.
 *
 * @param entry the key's entry, which holds a hash
 * @param flat field, value, field, value, …; at least one pair
 * @returns the number of new fields
 */
export function setFields(
  call: Call,
  key: string,
  entry: Entry | undefined,
  flat: readonly string[],
  event: string,
): number {
  const { world, server, client } = call;
  const limits = hashLimits(server);
  let added = 0;
  const set = (hash: Hash): void => {
    for (let i = 0; i < flat.length; i += 2)
      if (hash.set(flat[i] as string, flat[i + 1] as string, limits)) added++;
  };
  if (entry === undefined) addHash(call, key, set);
  else {
    changeInPlace(call, key, entry, set);
    signalModifiedKey(server, selected(call), key);
  }
  notifyKeyspaceEvent(world, server, NotifyClass.hash, event, client.db, key);
  server.dirty += flat.length / 2;
  return added;
}

function addHash(call: Call, key: string, fill: (hash: Hash) => void): void {
  const hash = new Hash();
  fill(hash);
  setKey(call, key, undefined, hash, NO_EXPIRE);
  selected(call).own(hash);
}
