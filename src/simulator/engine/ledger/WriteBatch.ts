/**
 * Summarizes a chunk of the write log, so that a count can tell whether any of its writes has a new
 * status without classifying each of them. Otherwise every failover would classify the whole log
 * several times, and the cost of a long run would grow with the square of its length.
 */
import { CHUNK_ENTRIES, EntryFlag, EntryKind, type WriteLog } from './WriteLog.ts';

/** The writes of one history in one chunk. */
export interface WriteBatch {
  readonly history: number;
  /** The log indexes of the first and the last write. */
  readonly first: number;
  last: number;
  slotMin: number;
  slotMax: number;
}

/**
 * @param start the log index at which the chunk begins. An entry must follow the chunk.
 * @returns null unless each entry is a write with exactly one key
 */
export function listBatches(log: WriteLog, start: number): readonly WriteBatch[] | null {
  const end = start + CHUNK_ENTRIES;
  if (log.kind(end) === EntryKind.moreKeys) return null;
  const batches = new Map<number, WriteBatch>();
  for (let serial = Math.max(start, log.start); serial < end; serial++) {
    if (log.kind(serial) !== EntryKind.write || log.has(serial, EntryFlag.keyless)) return null;
    const history = log.historyOf(serial);
    const slot = log.slot(serial);
    let batch = batches.get(history);
    if (batch === undefined) {
      batch = { history, first: serial, last: serial, slotMin: slot, slotMax: slot };
      batches.set(history, batch);
    }
    batch.last = serial;
    batch.slotMin = Math.min(batch.slotMin, slot);
    batch.slotMax = Math.max(batch.slotMax, slot);
  }
  return [...batches.values()];
}
