/**
 * Shared code of the SCAN commands: cursors, options and hash table iteration.
 *
 * Source: redis 7.0.15, db.c, parseScanCursorOrReply, scanGenericCommand.
 */
import type { ChunkedMap } from '../../../base/ChunkedMap.ts';
import { walkBuckets } from '../../keyspace/buckets.ts';
import { Errors } from '../../server/errors.ts';
import { error, type ErrorReply } from '../../server/Reply.ts';
import { isOption, optionOf, readInteger } from '../../server/table/arguments.ts';

export const INVALID_CURSOR = error('ERR invalid cursor');

export interface ScanOptions {
  count: number;
  pattern: string;
  /** The type filter in lower case, or null for any type. */
  type: string | null;
}

/** The default for COUNT. */
const COUNT_DEFAULT = 10;
const UINT64_MAX = 2n ** 64n - 1n;

/** Parses the options from argument `from` on. TYPE is allowed only if `hasType` is set. */
export function scanOptions(
  argv: readonly string[],
  from: number,
  hasType: boolean,
): ScanOptions | ErrorReply {
  const options: ScanOptions = { count: COUNT_DEFAULT, pattern: '*', type: null };
  for (let i = from; i < argv.length; i += 2) {
    const value = argv[i + 1];
    if (value === undefined) return Errors.syntax;
    if (isOption(argv[i], 'count')) {
      const count = readInteger(value);
      if (typeof count !== 'number') return count;
      if (count < 1) return Errors.syntax;
      options.count = count;
    } else if (isOption(argv[i], 'match')) options.pattern = value;
    else if (hasType && isOption(argv[i], 'type')) options.type = optionOf(value);
    else return Errors.syntax;
  }
  return options;
}

/**
 * Parses a cursor and returns its low 32 bits (no table has more buckets), or null if it is not a
 * 64-bit number. As with C's `strtoul`, a sign and leading zeros are allowed, an empty string is 0,
 * and anything after a zero byte is ignored.
 */
export function parseCursor(word: string): number | null {
  const end = word.indexOf('\0');
  const text = end < 0 ? word : word.slice(0, end);
  if (text === '') return 0;
  if (!/^[+-]?\d+$/.test(text)) return null;
  const value = BigInt(text.replace('+', ''));
  if (value > UINT64_MAX || value < -UINT64_MAX) return null;
  return Number(BigInt.asUintN(32, value));
}

/**
 * Scans hash table buckets from `cursor` on until it has seen `count` elements. Because most
 * buckets may be empty, it also stops after 10 × `count` buckets.
 *
 * @returns the next cursor, or 0 if the iteration is complete
 */
export function walkTable<V>(
  map: ChunkedMap<V>,
  buckets: number,
  cursor: number,
  count: number,
  visit: (key: string, value: V) => void,
): number {
  return walkBuckets(map, buckets, cursor, count, count * 10 + 1, visit);
}
