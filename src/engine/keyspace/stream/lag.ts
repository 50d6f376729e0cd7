/**
 * Computes how many entries a group has read, and its lag. Both are derived from the stream's
 * counters, unless XDEL has left a gap in the relevant range.
 *
 * Source: redis 7.0.15, t_stream.c, whose function names are kept. Rule XS13 in streams/SPEC.md.
 */
import { UNKNOWN_READ, type ConsumerGroup } from './ConsumerGroup.ts';
import { minus, plus, type Counter } from './Counter.ts';
import type { Stream } from './Stream.ts';
import { ID_MIN, type StreamId } from './streamId.ts';

/** Whether an entry at or after `start` may have been deleted. */
function streamRangeHasTombstones(stream: Stream, start: StreamId): boolean {
  const { size, firstId, maxDeletedId } = stream;
  return size > 0 && maxDeletedId !== ID_MIN && firstId <= maxDeletedId && start <= maxDeletedId;
}

/**
 * How many entries were ever added to the stream up to this ID, or `UNKNOWN_READ` if deletions make
 * that unknown.
 */
export function streamEstimateDistanceFromFirstEverEntry(stream: Stream, id: StreamId): Counter {
  const { size, entriesAdded, firstId, lastId, maxDeletedId } = stream;
  if (entriesAdded === 0) return 0;
  if (id > lastId) return UNKNOWN_READ;
  if (size === 0 || id === lastId) return entriesAdded;
  const hasGaps = maxDeletedId !== ID_MIN && maxDeletedId >= firstId;
  if (hasGaps || id > firstId) return UNKNOWN_READ;
  return plus(entriesAdded, (id === firstId ? 1 : 0) - size);
}

/** Advances a group's read position to this entry. */
export function advanceGroup(stream: Stream, group: ConsumerGroup, id: StreamId): void {
  if (group.entriesRead !== UNKNOWN_READ && !streamRangeHasTombstones(stream, id))
    group.entriesRead = plus(group.entriesRead, 1);
  else if (stream.entriesAdded !== 0)
    group.entriesRead = streamEstimateDistanceFromFirstEverEntry(stream, id);
  group.lastId = id;
}

/** Number of entries that the group has not read yet, or null if unknown. */
export function lagOf(stream: Stream, { entriesRead, lastId }: ConsumerGroup): Counter | null {
  if (stream.entriesAdded === 0) return 0;
  const isCounted = entriesRead !== UNKNOWN_READ && !streamRangeHasTombstones(stream, lastId);
  const read = isCounted ? entriesRead : streamEstimateDistanceFromFirstEverEntry(stream, lastId);
  return read === UNKNOWN_READ ? null : minus(stream.entriesAdded, read);
}
