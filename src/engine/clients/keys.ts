/**
 * The workload's commands, with keys `key:<n>` and values that contain the write's sequence number.
 *
 * Keys and slots are memoized by number in a bounded cache, because building and hashing a key
 * costs more than the rest of an operation.
 */
import { crc16 } from '../../base/crc16.ts';
import { SLOT_COUNT } from '../../base/slotCount.ts';
import { recallTextsWith } from '../keyspace/packRecords.ts';
import { bulkBytes, digits, recallCommandsWith, type Command } from '../server/Command.ts';

/** Number of cached keys. Keys with higher numbers are built each time. */
const CACHED_KEYS = 131_072;

const texts: string[] = [];
const slots: number[] = [];
/**
 * The most recently built value of each key, and the sequence number of the write that it belongs
 * to.
 */
const values: string[] = [];
const valueWrites: number[] = [];

export function keyText(key: number): string {
  if (key >= CACHED_KEYS) return `key:${key}`;
  remember(key);
  return texts[key] as string;
}

/** Hash slot of `key:<n>`, which has no hash tag. */
export function keySlotOf(key: number): number {
  if (key >= CACHED_KEYS) return crc16(`key:${key}`) % SLOT_COUNT;
  remember(key);
  return slots[key] as number;
}

function remember(key: number): void {
  for (let n = texts.length; n <= key; n++) {
    const text = `key:${n}`;
    texts.push(text);
    slots.push(crc16(text) % SLOT_COUNT);
    values.push('');
    valueWrites.push(-1);
  }
}

/**
 * Returns the index under which servers cache lookups of `key:<n>`. The index is n itself, or
 * undefined if n is too large to be cached.
 */
function numberOfKey(key: number): number | undefined {
  return key < CACHED_KEYS ? key : undefined;
}

/** Placeholder for the write sequence number in read commands. */
const NO_WRITE = -1;

/**
 * A workload command: `GET key:<n>` or `SET key:<n> <value>`. The arguments are built on demand,
 * because a replication backlog retains a megabyte of commands and this compact form needs only a
 * third of the memory.
 */
export class KeyCommand implements Command {
  readonly bytes: number;
  readonly key: number;
  /** Sequence number of the write, or `NO_WRITE` for a read. */
  readonly write: number;
  readonly stamp: number;
  private readonly valueBytes: number;

  constructor(key: number, write: number, valueBytes: number, bytes: number, stamp = 0) {
    this.bytes = bytes;
    this.key = key;
    this.write = write;
    this.stamp = stamp;
    this.valueBytes = valueBytes;
  }

  get slot(): number {
    return keySlotOf(this.key);
  }

  get keyNumber(): number | undefined {
    return numberOfKey(this.key);
  }

  get argv(): readonly string[] {
    const { key, write } = this;
    if (write === NO_WRITE) return ['GET', keyText(key)];
    return ['SET', keyText(key), valueAt(key, write, this.valueBytes)];
  }

  store(into: Int32Array, at: number): void {
    into[at] = this.bytes;
    into[at + 1] = this.key;
    into[at + 2] = this.write;
    into[at + 3] = this.valueBytes;
    into[at + 4] = this.stamp;
  }

  stamped(stamp: number): KeyCommand {
    return new KeyCommand(this.key, this.write, this.valueBytes, this.bytes, stamp);
  }

  /** The command is immutable, so it does not need to be copied. */
  copy(): KeyCommand {
    return this;
  }
}

recallCommandsWith((from, at) => {
  const [bytes, key, write, valueBytes] = [from[at], from[at + 1], from[at + 2], from[at + 3]];
  return new KeyCommand(
    key as number,
    write as number,
    valueBytes as number,
    bytes as number,
    from[at + 4],
  );
});

/** Sent before a command that follows an ASK redirection. */
export const ASKING: Command = { argv: ['ASKING'], bytes: 16 };
/** Sent once on a connection that reads from a replica. */
export const READONLY: Command = { argv: ['READONLY'], bytes: 18 };

/**
 * Builds the GET command for a key. Commands are not cached, because allocating a new one is
 * cheaper than the CPU cache miss of reading an old one.
 */
export function getCommand(key: number): Command {
  return new KeyCommand(key, NO_WRITE, 0, 13 + bulkBytes(keyLength(key)));
}

export function setCommand(key: number, write: number, valueBytes: number): Command {
  const bytes = 13 + bulkBytes(keyLength(key)) + bulkBytes(valueBytes);
  return new KeyCommand(key, write, valueBytes, bytes);
}

/** Length of `key:<n>`. */
function keyLength(key: number): number {
  return 4 + digits(key);
}

/**
 * Returns the value that a write stores in a key. Reuses the key's most recently built value if it
 * belongs to the same write.
 */
function valueAt(key: number, write: number, valueBytes: number): string {
  if (key >= CACHED_KEYS || valueBytes < IDENTITY) return valueOf(write, valueBytes);
  const known = values[key] as string;
  const identity = write % IDENTITIES;
  if (valueWrites[key] === identity && known.length === valueBytes) return known;
  const value = valueOf(write, valueBytes);
  values[key] = value;
  valueWrites[key] = identity;
  return value;
}

/** Number of characters that encode a write's sequence number. Values repeat after 36^6 writes. */
const IDENTITY = 6;
const IDENTITIES = 36 ** IDENTITY;
const HALF = 36 ** 3;
const halves: string[] = [];

/**
 * Builds a value of exactly `bytes` bytes that begins with the write's sequence number. If the
 * value is too short for the whole number, it holds only the last digits.
 */
export function valueOf(write: number, bytes: number): string {
  const high = half(Math.floor(write / HALF) % HALF);
  const low = write % HALF;
  if (bytes < IDENTITY) return (high + half(low)).slice(IDENTITY - bytes);
  return high + tail(low, bytes - IDENTITY);
}

function half(number: number): string {
  let text = halves[number];
  if (text === undefined) {
    for (let n = halves.length; n <= number; n++) halves.push(n.toString(36).padStart(3, '0'));
    text = halves[number] as string;
  }
  return text;
}

/**
 * Cached suffixes for workload values of one length. A suffix is the last three base-36 digits of
 * the write's sequence number, followed by the padding (`filler`). Each entry of `texts` is ''
 * until it is first needed.
 */
interface Tails {
  readonly filler: string;
  readonly texts: string[];
}

/**
 * The cached suffixes of the values that the workload writes, keyed by the length of their padding.
 */
const tails = new Map<number, Tails>();
let lastFiller = -1;
let lastTails: Tails = { filler: '', texts: [] };

/**
 * Returns the cached suffix (last digits and padding) of a value that the workload writes. Values
 * with the same suffix share its memory, because JavaScript engines concatenate long strings by
 * reference.
 */
function tail(number: number, filler: number): string {
  if (filler !== lastFiller) chooseTails(filler);
  const { texts } = lastTails;
  let text = texts[number] as string;
  if (text === '') {
    // Reuse one padding string for all value suffixes of this length, because a separate copy of
    // the padding in each suffix would dominate memory use.
    text = half(number) + lastTails.filler;
    texts[number] = text;
  }
  return text;
}

function chooseTails(filler: number): void {
  if (tails.size >= 16) tails.clear();
  const known = tails.get(filler) ?? {
    filler: 'x'.repeat(filler),
    texts: Array.from({ length: HALF }, () => ''),
  };
  tails.set(filler, known);
  lastFiller = filler;
  lastTails = known;
}

/**
 * Returns the sequence number of the write that produced the value of `key:<key>`. Same as
 * `writeOf`, but with a fast path for the key's most recently built value.
 */
export function writeIn(key: number, value: string): number {
  return key < valueWrites.length && values[key] === value
    ? (valueWrites[key] as number)
    : writeOf(value);
}

/**
 * Sequence number of the write that produced this value, or -1 if it is not a workload value. A
 * short value holds only the last digits of the number.
 */
export function writeOf(value: string): number {
  const digits = Math.min(IDENTITY, value.length);
  let write = 0;
  for (let i = 0; i < digits; i++) {
    const digit = digitOf(value.charCodeAt(i));
    if (digit < 0) return -1;
    write = write * 36 + digit;
  }
  return digits === 0 ? -1 : write;
}

recallTextsWith({
  numberOf: (text) => (text.endsWith(fillerOf(text.length - IDENTITY)) ? writeOf(text) : -1),
  textOf: valueOf,
});

/** Cache of the most recently requested padding string. */
let filler = '';

function fillerOf(length: number): string {
  if (filler.length !== length) filler = 'x'.repeat(Math.max(0, length));
  return filler;
}

/** Powers of 36, indexed by exponent. They are precomputed so that `identitiesOf` is a lookup. */
const POWERS = Array.from({ length: IDENTITY + 1 }, (_, exponent) => 36 ** exponent);

/** Number of distinct write sequence numbers that a value of this length can encode. */
export function identitiesOf(valueBytes: number): number {
  return POWERS[Math.min(IDENTITY, valueBytes)] as number;
}

function digitOf(code: number): number {
  if (code >= 48 && code <= 57) return code - 48;
  return code >= 97 && code <= 122 ? code - 87 : -1;
}
