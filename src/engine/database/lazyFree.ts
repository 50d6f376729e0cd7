/**
 * Counts the values that are freed in the background, for INFO. Only large values qualify.
 *
 * Differs from Redis: values that a command overwrites (lazyfree-lazy-server-del) are not counted,
 * and freeing is instant, so `lazyfree_pending_objects` is always 0. Source: redis 7.0.15,
 * lazyfree.c, freeObjAsync, lazyfreeGetFreeEffort.
 */
import type { Value } from '../keyspace/Entry.ts';
import { List } from '../keyspace/List.ts';
import { Stream } from '../keyspace/stream/Stream.ts';
import { streamFreeEffort } from '../keyspace/stream/streamSize.ts';
import type { ServerState } from '../server/ServerState.ts';

/**
 * Values with up to this many allocations are freed immediately instead of in the background
 * (LAZYFREE_THRESHOLD in Redis).
 */
const PARTS_MAX = 64;

/**
 * Counts a lazily deleted value (by UNLINK or under a `lazyfree-*` directive) for INFO, if it is
 * large enough to be freed in the background.
 */
export function noteLazyFree(server: ServerState, value: Value): void {
  if (parts(value) > PARTS_MAX) server.stats.lazyFreed++;
}

/** The approximate number of allocations in a value. */
function parts(value: Value): number {
  if (value instanceof List) return value.nodeCount;
  if (value instanceof Stream) return streamFreeEffort(value);
  if (typeof value !== 'object' || !('encoding' in value)) return 1;
  return /^(hashtable|skiplist)$/.test(value.encoding) ? value.size : 1;
}
