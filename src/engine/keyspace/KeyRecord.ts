/**
 * A key's record as its database stores it. Commands see it as an `Entry`.
 *
 * A record is owned by the database that created it, until that database is copied. The owner
 * modifies it in place, whereas a database that only shares it creates a new one.
 */
import { valueBytes, type Entry, type Value } from './Entry.ts';
import { stringBytes } from './memory.ts';

/** Stored as a record's cached value length when the value is not a JavaScript string. */
const NO_TEXT = -1;
/**
 * Stored as a record's cache index when the record is not in the cache that `Database.getNumbered`
 * uses. It is greater than every valid index.
 */
const NO_NUMBER = 0x3fff_ffff;

export class KeyRecord implements Entry {
  value: Value;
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
   * Cached length of a string value, or `NO_TEXT`. When the value is overwritten, memory accounting
   * uses it instead of reading the old string, which avoids a CPU cache miss. Not part of the
   * simulation state.
   */
  #length: number;
  /**
   * The record's index in the cache that `Database.getNumbered` uses to look up keys by numeric ID.
   * Not part of the simulation state.
   */
  #number = NO_NUMBER;

  constructor(
    owner: object,
    value: Value,
    expireMs: number,
    lru: number,
    seq: number,
    slot: number,
    isRaw: boolean,
  ) {
    this.value = value;
    this.expireMs = expireMs;
    this.lru = lru;
    this.seq = seq;
    this.slot = slot;
    this.isRaw = isRaw;
    this.#owner = owner;
    this.#length = typeof value === 'string' ? value.length : NO_TEXT;
  }

  get number(): number {
    return this.#number;
  }

  set number(number: number) {
    this.#number = number;
  }

  /** Memory used by the value, in bytes. */
  get bytes(): number {
    if (this.#length !== NO_TEXT) return stringBytes(this.#length, this.isRaw);
    return valueBytes(this.value, this.isRaw);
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
    this.value = value;
    this.expireMs = expireMs;
    this.lru = lru;
    this.isRaw = isRaw;
    this.#length = typeof value === 'string' ? value.length : NO_TEXT;
  }

  /** Marks the record as removed from the database, so that it can no longer be modified. */
  retire(): void {
    this.#owner = null;
  }
}
