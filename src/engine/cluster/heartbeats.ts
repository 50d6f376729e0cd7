/**
 * An object pool for heartbeat messages, which make up most cluster traffic. The pool is not part
 * of the simulation state, because the choice of object has no effect on a run.
 *
 * A receiver returns a message to the pool only after it has read the message and dropped all
 * references to it. A message lost in transit is left to the garbage collector.
 */
import type { BusMessage } from './message.ts';

export type Writable<T> = { -readonly [Key in keyof T]: T[Key] };

/** The payload of a socket write that consists of a single heartbeat. */
export type Heartbeat = [Writable<BusMessage> & { entries: Int32Array }];

/**
 * Maximum size of the heartbeat object pool. It covers the number of messages in flight during a
 * burst in a large cluster.
 */
const SPARE_MAX = 4_096;

const spare: Heartbeat[] = [];

/** Takes a message from the pool, if there is one. The message still has its old content. */
export function takeHeartbeat(): Heartbeat | undefined {
  return spare.pop();
}

/** Returns a heartbeat to the pool. The caller must hold the last reference to it. */
export function releaseHeartbeat(write: readonly BusMessage[]): void {
  if (write.length !== 1 || write[0]?.entries === null) return;
  if (spare.length < SPARE_MAX) spare.push(write as unknown as Heartbeat);
}

/**
 * The shared buffer (slab) from which gossip entry arrays are allocated, and the number of its
 * elements that are in use.
 */
let slab = new Int32Array(0);
let given = 0;
/** One pooled message keeps its whole slab in memory, so a slab must be small. */
const SLAB = 4_096;
/**
 * Typed arrays up to this length are not allocated from the slab, because the JavaScript engine
 * stores their elements inside the array object itself.
 */
const FEW = 16;

/**
 * Allocates a zeroed array for a heartbeat's gossip entries from a shared buffer (slab). When a
 * large cluster starts, a million heartbeats are in flight, and the overhead of a separate buffer
 * for each would exceed the size of its content.
 */
export function takeNumbers(count: number): Int32Array {
  if (count <= FEW || count > SLAB) return new Int32Array(count);
  if (given + count > slab.length) {
    slab = new Int32Array(SLAB);
    given = 0;
  }
  given += count;
  return slab.subarray(given - count, given);
}
