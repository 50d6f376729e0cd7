/** Numbers of all 64 bits in RDB files, as only streams have them. Source: redis 7.0.15, rdb.c, rdbSaveLen. */
import type { RdbReader } from '../RdbReader.ts';
import { rdbLength } from '../rdbString.ts';
import type { Counter } from './Counter.ts';
import { msOf, seqOf, streamId, type Half, type StreamId } from './streamId.ts';

/** Mark of a length of 64 bits. */
const LENGTH_64 = '\x81';

/** Negative ones are written without their sign, as C casts them. */
export function rdbWideLength(value: Half | Counter): string {
  if (typeof value === 'number' && value >= 0) return rdbLength(value);
  return LENGTH_64 + streamId(BigInt(value), 0).slice(0, 8);
}

export function rdbId(id: StreamId): string {
  return rdbWideLength(msOf(id)) + rdbWideLength(seqOf(id));
}

export function readWideLength(reader: RdbReader): Half | null {
  if (!reader.skip(LENGTH_64)) return reader.length();
  const bytes = reader.take(8);
  return bytes === null ? null : msOf(bytes);
}

export function readRdbId(reader: RdbReader): StreamId | null {
  const ms = readWideLength(reader);
  const seq = readWideLength(reader);
  return ms === null || seq === null ? null : streamId(ms, seq);
}
