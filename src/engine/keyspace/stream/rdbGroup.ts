/**
 * A consumer group in an RDB file: its read position, its pending entries, and then each consumer
 * with its pending IDs.
 *
 * Source: redis 7.0.15, rdb.c, rdbSaveStreamPEL, rdbSaveStreamConsumers, rdbLoadObject. Rule XS16
 * in streams/SPEC.md.
 */
import { littleEndian } from '../listpack.ts';
import type { RdbReader } from '../RdbReader.ts';
import { rdbLength, rdbLengthBytes, rdbString, rdbStringBytes } from '../rdbString.ts';
import type { RdbWriter } from '../RdbWriter.ts';
import type { ConsumerGroup, Delivery } from './ConsumerGroup.ts';
import { counterOf } from './Counter.ts';
import { rdbId, rdbWideLength, readWideLength } from './rdbNumbers.ts';
import { ID_BYTES, type StreamId } from './streamId.ts';

const TIME_BYTES = 8;

function head({ lastId, entriesRead, pending }: ConsumerGroup): string {
  return rdbId(lastId) + rdbWideLength(entriesRead) + rdbLength(pending.size);
}

export function putGroup(out: RdbWriter, group: ConsumerGroup, isCompressed: boolean): void {
  out.put(head(group));
  group.pending.each(({ atMs, count }, id) =>
    out.put(id + littleEndian(atMs, TIME_BYTES) + rdbWideLength(count)),
  );
  out.put(rdbLength(group.consumers.size));
  group.consumers.each(({ seenMs, pending }, name) => {
    out.put(rdbString(name, isCompressed));
    out.put(littleEndian(seenMs, TIME_BYTES) + rdbLength(pending.size));
    pending.each((_delivery, id) => out.put(id));
  });
}

/** Bytes that `putGroup` writes. */
export function groupRdbBytes(group: ConsumerGroup, isCompressed: boolean): number {
  let bytes = head(group).length + rdbLengthBytes(group.consumers.size);
  group.pending.each(({ count }) => {
    bytes += 2 * ID_BYTES + TIME_BYTES + rdbWideLength(count).length;
  });
  group.consumers.each(({ pending }, name) => {
    bytes += rdbStringBytes(name, isCompressed) + TIME_BYTES + rdbLengthBytes(pending.size);
  });
  return bytes;
}

/** Pending entries that have been loaded but not yet assigned to a consumer. */
type Unclaimed = Map<StreamId, Omit<Delivery, 'consumer'>>;

/**
 * Reads a group's pending entries and consumers.
 *
 * @returns false unless each pending entry has exactly one consumer
 */
export function loadDeliveries(reader: RdbReader, group: ConsumerGroup): boolean {
  const unclaimed: Unclaimed = new Map();
  const isRead =
    readEach(reader, () => loadPending(reader, unclaimed)) &&
    readEach(reader, () => loadConsumer(reader, group, unclaimed));
  return isRead && unclaimed.size === 0;
}

/**
 * Reads a count and then that many items.
 *
 * @returns whether all were read
 */
export function readEach(reader: RdbReader, readOne: () => boolean): boolean {
  const count = reader.length();
  if (count === null) return false;
  for (let left = count; left > 0; left--) if (!readOne()) return false;
  return true;
}

function loadPending(reader: RdbReader, unclaimed: Unclaimed): boolean {
  const id = reader.take(ID_BYTES);
  const atMs = reader.signed(TIME_BYTES);
  const count = readWideLength(reader);
  if (id === null || atMs === null || count === null || unclaimed.has(id)) return false;
  unclaimed.set(id, { atMs: Number(atMs), count: counterOf(count) });
  return true;
}

function loadConsumer(reader: RdbReader, group: ConsumerGroup, unclaimed: Unclaimed): boolean {
  const consumer = reader.string();
  const seenMs = reader.signed(TIME_BYTES);
  if (consumer === null || seenMs === null || !group.see(consumer, Number(seenMs))) return false;
  return readEach(reader, () => {
    const id = reader.take(ID_BYTES) ?? '';
    const found = unclaimed.get(id);
    if (found !== undefined) group.deliver(id, { consumer, atMs: found.atMs, count: found.count });
    return unclaimed.delete(id);
  });
}
