/**
 * Encodes a key and its value for an RDB file, and computes the encoded size.
 *
 * Source: redis 7.0.15, rdb.c, rdbSaveKeyValuePair.
 */
import { frequencyOf, idleSeconds } from './access.ts';
import { NO_EXPIRE, type Entry } from './Entry.ts';
import type { KeyRecord } from './KeyRecord.ts';
import { putRdbValue, rdbType, rdbCollectionBytes, type RdbFormat } from './rdbEncode.ts';
import {
  rdbIntegerBytes,
  rdbLength,
  rdbLengthBytes,
  rdbString,
  rdbStringBytes,
} from './rdbString.ts';
import type { RdbWriter } from './RdbWriter.ts';
import { rdbTime } from './rdbTime.ts';

/** Options for writing a file: the configuration and the clock when writing started. */
export interface RdbOptions extends RdbFormat {
  /**
   * The access information stored for each key, by maxmemory-policy: none, idle seconds, or the LFU
   * counter.
   */
  readonly access: 'none' | 'idle' | 'frequency';
  readonly unixtime: number;
  /** The value of `lfu-decay-time`. */
  readonly decayMinutes: number;
}

const EXPIRY_MS = 0xfc;
const IDLE = 0xf8;
const FREQUENCY = 0xf9;
/** Size of an expiry: the opcode and 8 bytes. */
const EXPIRY_BYTES = 9;
const FREQUENCY_BYTES = 2;

export function rdbEntryBytes(key: string, entry: KeyRecord, options: RdbOptions): number {
  const { isCompressed } = options;
  let bytes = 1 + rdbStringBytes(key, isCompressed) + valueBytes(entry, options);
  if (entry.expireMs !== NO_EXPIRE) bytes += EXPIRY_BYTES;
  if (options.access === 'idle') bytes += 1 + rdbLengthBytes(idleOf(entry, options));
  else if (options.access === 'frequency') bytes += FREQUENCY_BYTES;
  return bytes;
}

function valueBytes(record: KeyRecord, format: RdbFormat): number {
  if (format.isCompressed && record.textLength >= 0) return record.compressedBytes;
  const { value } = record;
  if (typeof value === 'string') return rdbStringBytes(value, false);
  if (typeof value === 'number') return rdbIntegerBytes(value);
  return rdbCollectionBytes(value, format);
}

export function putRdbEntry(out: RdbWriter, key: string, entry: Entry, options: RdbOptions): void {
  const { expireMs, value } = entry;
  if (expireMs !== NO_EXPIRE) out.put(String.fromCharCode(EXPIRY_MS) + rdbTime(expireMs));
  if (options.access !== 'none') out.put(accessBytes(entry, options));
  out.put(
    String.fromCharCode(rdbType(value, options.rules)) + rdbString(key, options.isCompressed),
  );
  putRdbValue(out, value, options);
}

function accessBytes(entry: Entry, options: RdbOptions): string {
  if (options.access === 'idle')
    return String.fromCharCode(IDLE) + rdbLength(idleOf(entry, options));
  const { unixtime, decayMinutes } = options;
  return String.fromCharCode(FREQUENCY, frequencyOf(entry.lru, unixtime, decayMinutes));
}

function idleOf({ lru }: Entry, { unixtime }: RdbOptions): number {
  return idleSeconds(lru, unixtime);
}
