/**
 * A key's record as its database stores it. Commands see it as an `Entry`.
 *
 * A record is owned by the database that created it, until that database is copied. The owner
 * modifies it in place, whereas a database that only shares it creates a new one.
 */
import { valueBytes, type Entry, type Value } from './Entry.ts';
import { stringBytes } from './memory.ts';
import { rdbStringBytes } from './rdbString.ts';
import { valueOf, valueToRead } from './workloadValues.ts';

/** Stored as a record's cached value length when the value is not a JavaScript string. */
const NO_TEXT = -1;

export class KeyRecord implements Entry {
  /** The value or, if this is a number although `#length` is set, the workload's write that made it. */
  private stored: Value;
  expireMs: number;
  lru: number;
  readonly seq: number;
  readonly slot: number;
  isRaw: boolean;
  /**
   * Ownership token of the database that may modify the record. Not part of the simulation state,
   * because it differs between copies.
   */
  #owner: object | null;
  /**
   * Length of a string value, or `NO_TEXT`. When the value is overwritten, memory accounting uses it
   * instead of reading the old string, which avoids a CPU cache miss.
   */
  #length: number;
  /** The cached result of `compressedBytes`, or 0 if the value has changed since. */
  #compressedBytes = 0;

  constructor(
    owner: object,
    value: Value,
    expireMs: number,
    lru: number,
    seq: number,
    slot: number,
    isRaw: boolean,
  ) {
    this.stored = value;
    this.expireMs = expireMs;
    this.lru = lru;
    this.seq = seq;
    this.slot = slot;
    this.isRaw = isRaw;
    this.#owner = owner;
    this.#length = typeof value === 'string' ? value.length : NO_TEXT;
  }

  get value(): Value {
    return this.write < 0 ? this.stored : valueOf(this.write, this.#length);
  }

  /** The value for the workload's GET of `key:<key>`; see `valueToRead`. */
  readBy(key: number): Value {
    return this.write < 0 ? this.stored : valueToRead(key, this.write, this.#length);
  }

  /** The sequence number from which `valueOf` builds the value, or -1 if the value itself is stored. */
  get write(): number {
    return this.#length !== NO_TEXT && typeof this.stored === 'number' ? this.stored : -1;
  }

  /** Length of the value if it is a JavaScript string, and negative otherwise. */
  get textLength(): number {
    return this.#length;
  }

  /** Sets the value to `valueOf(write, length)` without building that string. */
  storeWrite(write: number, length: number): void {
    this.stored = write;
    this.#length = length;
    this.#compressedBytes = 0;
  }

  /** Memory used by the value, in bytes. */
  get bytes(): number {
    if (this.#length !== NO_TEXT) return stringBytes(this.#length, this.isRaw);
    return valueBytes(this.value, this.isRaw);
  }

  /**
   * Size of the value in an RDB file with `rdbcompression`. The value must be a JavaScript string.
   * The size is cached, because most values do not change between two saves.
   */
  get compressedBytes(): number {
    return (this.#compressedBytes ||= rdbStringBytes(this.value as string, true));
  }

  /** Whether the database with this ownership token may modify the record. */
  isOf(owner: object): boolean {
    return this.#owner === owner;
  }

  /** Whether `value` is certain to use as much memory as the current value. */
  hasSameSize(value: Value, isRaw: boolean): boolean {
    return typeof value === 'string' && value.length === this.#length && isRaw === this.isRaw;
  }

  /** Modifies the record in place. Only its owner may call this. */
  change(value: Value, expireMs: number, lru: number, isRaw: boolean): void {
    this.stored = value;
    this.expireMs = expireMs;
    this.lru = lru;
    this.isRaw = isRaw;
    this.#length = typeof value === 'string' ? value.length : NO_TEXT;
    this.#compressedBytes = 0;
  }

  /** Returns an equal record that `owner` may modify. */
  copyFor(owner: object): KeyRecord {
    const { stored, expireMs, lru, seq, slot, isRaw } = this;
    const twin = new KeyRecord(owner, stored, expireMs, lru, seq, slot, isRaw);
    twin.#length = this.#length;
    twin.#compressedBytes = this.#compressedBytes;
    return twin;
  }

  /** Marks the record as removed from the database, so that it can no longer be modified. */
  retire(): void {
    this.#owner = null;
  }

  /** The record's content, for the state hash, which must not depend on how the value is stored. */
  entries(): readonly unknown[] {
    return [this.value, this.expireMs, this.lru, this.seq, this.slot, this.isRaw];
  }
}
