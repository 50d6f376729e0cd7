/**
 * One numbered database: its keys, TTLs and key counts by slot.
 *
 * A copy shares every chunk (see ChunkedMap). Records and collections are copied on the first write
 * after a copy, and modified in place from then on. This class is only storage: expiry rules,
 * propagation and statistics are in `commands`.
 */
import type { CopyArray } from '../../base/stateCopy.ts';
import { ChunkedMap } from '../../base/ChunkedMap.ts';
import { SLOT_COUNT } from '../../base/slotCount.ts';
import { NO_EXPIRE, valueBytes, type Entry, type Value } from './Entry.ts';
import type { Collection } from './Collection.ts';
import { KeyRecord } from './KeyRecord.ts';
import { keySlot } from './keySlot.ts';
import { bucketsToAdd, isFull, isSparse } from './mainTable.ts';
import { BUCKET_BYTES, bucketsFor, sdsBytes } from './memory.ts';
import { packRecords } from './packRecords.ts';
import { SlotIndex } from './SlotIndex.ts';

/** Size of a dictEntry, which has two extra list pointers in cluster mode. */
const ENTRY_BYTES = 32;
const CLUSTER_ENTRY_BYTES = 48;

/** Maximum number of keys in the lookup cache `#found`. At this size the cache uses 5 MB. */
const FOUND_MAX = 131_072;

/**
 * An all-zero, read-only array of key counts per slot, shared by all databases that have never had
 * a key. Sharing it saves 65 MB in a cluster of a thousand nodes.
 */
const NO_SLOT_KEYS = new Int32Array(SLOT_COUNT);

export class Database {
  readonly index: number;
  /**
   * The key records, by key name. Do not call `keys.sum`: it caches its result for each chunk, and
   * would miss changes because records are modified in place.
   */
  keys = new ChunkedMap<KeyRecord>();
  /**
   * Expiry times, in wall-clock ms, of the keys that have a TTL. They are kept in a separate map so
   * that such keys can be sampled.
   */
  expires = new ChunkedMap<number>();
  /** Bucket counts of the hash tables for keys and for expiry times (see `mainTable.ts`). */
  keyBuckets = 0;
  expireBuckets = 0;
  /**
   * Conditions that limit the growth of the hash tables: whether a child process is running, and
   * the memory left below maxmemory.
   */
  hasChild = false;
  roomBytes = Infinity;
  /** Number of keys in each slot; null outside cluster mode. */
  slotKeys: Int32Array | null;
  /** Mean TTL in ms, as estimated by the expire cycle. */
  averageTtlMs = 0;
  /** The cursor at which the active expire cycle resumes. */
  expireCursor = 0;
  private nextSeq = 1;
  /** Memory used by keys and values, excluding the hash tables. */
  private contentBytes = 0;
  /**
   * A token that marks the key records that this copy owns and may modify. Other records are
   * shared. Not part of the simulation state.
   */
  #stamp: object = {};
  /**
   * Collections that this copy may modify in place. Others are shared. Not part of the simulation
   * state, and rebuilt as needed.
   */
  #owned = new WeakSet<Collection>();
  /**
   * Whether `slotKeys` is shared with a copy and must be cloned before a write. Not part of the
   * simulation state.
   */
  #sharesSlotKeys = false;
  /** An index of keys by slot, built on first use. Not part of the simulation state. */
  #slots: SlotIndex | null = null;
  /**
   * A lookup cache of records by key. It is faster than `keys`, because a native Map reuses the
   * string's cached hash, whereas `keys` hashes the key character by character, which takes longer
   * than the rest of a SET. Not part of the simulation state.
   */
  #found = new Map<string, KeyRecord>();
  /** A lookup cache of records, indexed by a key's numeric ID (the n in `key:<n>`). */
  #numbered: (KeyRecord | undefined)[] = [];

  constructor(index: number, isCluster: boolean) {
    this.index = index;
    this.slotKeys = isCluster ? NO_SLOT_KEYS : null;
  }

  get size(): number {
    return this.keys.size;
  }

  get(key: string): Entry | undefined {
    return this.#found.get(key) ?? this.find(key);
  }

  private find(key: string): Entry | undefined {
    const record = this.keys.get(key);
    if (record !== undefined && this.#found.size < FOUND_MAX) this.#found.set(key, record);
    return record;
  }

  /**
   * Like `get`, but faster for a key that also has a stable numeric ID, such as the n in `key:<n>`.
   * The ID indexes a cache, so a hit does not need to hash the key.
   */
  getNumbered(key: string, number: number): Entry | undefined {
    return number < this.#numbered.length
      ? (this.#numbered[number] ?? this.number(key, number))
      : this.number(key, number);
  }

  private number(key: string, number: number): Entry | undefined {
    const record = this.keys.get(key);
    if (record === undefined) return undefined;
    record.number = number;
    while (this.#numbered.length <= number) this.#numbered.push(undefined);
    this.#numbered[number] = record;
    return record;
  }

  /** Sets a key's value and expiry. `expireMs` is in wall-clock ms, or `NO_EXPIRE` for no TTL. */
  set(key: string, value: Value, expireMs: number, lru: number, isRaw = false): void {
    this.put(key, this.keys.get(key), value, expireMs, lru, isRaw);
  }

  /**
   * Like `set`, for callers that have already looked up the key's current record (`old`). A newly
   * created key is listed first by `keysInSlot`.
   *
   * @returns the key's record, which is `old` modified in place unless a copy of the database
   *   shares `old`
   */
  put(
    key: string,
    old: Entry | undefined,
    value: Value,
    expireMs: number,
    lru: number,
    isRaw: boolean,
  ): Entry {
    return old === undefined
      ? this.add(key, value, expireMs, lru, isRaw)
      : this.change(key, old as KeyRecord, value, expireMs, lru, isRaw);
  }

  private add(key: string, value: Value, expireMs: number, lru: number, isRaw: boolean): Entry {
    const slot = this.slotKeys === null ? -1 : keySlot(key);
    const seq = this.nextSeq++;
    const made = new KeyRecord(this.#stamp, value, expireMs, lru, seq, slot, isRaw);
    if (this.keys.size >= this.keyBuckets)
      this.keyBuckets = bucketsToAdd(this.keyBuckets, this.keys.size, this);
    this.keys.set(key, made);
    this.contentBytes += this.entryBytes(key) + made.bytes;
    if (expireMs !== NO_EXPIRE) this.setExpire(key, expireMs);
    if (this.slotKeys !== null) {
      this.addToSlot(slot, 1);
      this.#slots?.add(slot, key);
    }
    return made;
  }

  private change(
    key: string,
    old: KeyRecord,
    value: Value,
    expireMs: number,
    lru: number,
    isRaw: boolean,
  ): Entry {
    if (expireMs !== old.expireMs) {
      if (expireMs === NO_EXPIRE) this.expires.delete(key);
      else this.setExpire(key, expireMs);
    }
    if (!old.hasSameSize(value, isRaw)) this.contentBytes += valueBytes(value, isRaw) - old.bytes;
    if (old.isOf(this.#stamp)) {
      old.change(value, expireMs, lru, isRaw);
      return old;
    }
    const made = new KeyRecord(this.#stamp, value, expireMs, lru, old.seq, old.slot, isRaw);
    this.keys.set(key, made);
    this.forget(key, old);
    return made;
  }

  /**
   * Stores a key's expiry time. The expires table may grow even if the key is already in it,
   * because Redis expands the table before looking up the key.
   */
  private setExpire(key: string, expireMs: number): void {
    if (this.expires.size >= this.expireBuckets)
      this.expireBuckets = bucketsToAdd(this.expireBuckets, this.expires.size, this);
    this.expires.set(key, expireMs);
  }

  delete(key: string): boolean {
    const old = this.keys.get(key);
    if (old === undefined) return false;
    this.keys.delete(key);
    this.forget(key, old);
    old.retire();
    if (old.expireMs !== NO_EXPIRE) this.expires.delete(key);
    this.contentBytes -= this.entryBytes(key) + old.bytes;
    if (this.slotKeys !== null) {
      this.addToSlot(old.slot, -1);
      this.#slots?.delete(old.slot, key);
    }
    return true;
  }

  private forget(key: string, { number }: KeyRecord): void {
    this.#found.delete(key);
    if (number < this.#numbered.length) this.#numbered[number] = undefined;
  }

  clear(): void {
    this.keys.clear();
    this.expires.clear();
    this.keyBuckets = 0;
    this.expireBuckets = 0;
    this.contentBytes = 0;
    this.averageTtlMs = 0;
    this.expireCursor = 0;
    if (this.slotKeys !== null) this.slotKeys = NO_SLOT_KEYS;
    this.#sharesSlotKeys = false;
    this.#slots = null;
    this.#found.clear();
    this.#numbered = [];
  }

  /**
   * Returns a writable version of the existing collection at `key`. After modifying it, call
   * `resized` with its previous `memoryBytes`.
   */
  writable<T extends Collection>(key: string, entry: Entry): T {
    const shared = entry.value as T;
    if (this.#owned.has(shared)) return shared;
    const own = shared.copy() as T;
    this.#owned.add(own);
    this.put(key, entry, own, entry.expireMs, entry.lru, entry.isRaw);
    return own;
  }

  /** Marks a new collection as owned only by this database. */
  own(value: Collection): void {
    this.#owned.add(value);
  }

  /**
   * Updates the memory accounting after an in-place change. `bytesBefore` is the previous
   * `memoryBytes`.
   */
  resized(value: Collection, bytesBefore: number): void {
    this.contentBytes += value.memoryBytes - bytesBefore;
  }

  /** Up to `count` keys of a slot, newest first. */
  keysInSlot(slot: number, count: number): string[] {
    this.#slots ??= SlotIndex.of(this.keys);
    return this.#slots.newest(slot, count);
  }

  /** Whether the database has no hash table of keys allocated, as is usual for unused databases. */
  get isUntouched(): boolean {
    return this.keyBuckets === 0;
  }

  /** Whether adding a key or a TTL would need a larger table. */
  get isFull(): boolean {
    return isFull(this.keyBuckets, this.keys.size) || isFull(this.expireBuckets, this.expires.size);
  }

  /** Whether the hash table of keys or that of expiry times is less than a tenth full. */
  get isSparse(): boolean {
    return (
      isSparse(this.keyBuckets, this.keys.size) || isSparse(this.expireBuckets, this.expires.size)
    );
  }

  /**
   * Shrinks sparse tables, unless a child process shares the memory. Source: redis 7.0.15,
   * tryResizeHashTables.
   */
  shrink(): void {
    if (this.hasChild) return;
    const { keys, expires } = this;
    if (isSparse(this.keyBuckets, keys.size)) this.keyBuckets = bucketsFor(Math.max(1, keys.size));
    if (isSparse(this.expireBuckets, expires.size))
      this.expireBuckets = bucketsFor(Math.max(1, expires.size));
  }

  /** Estimated total memory usage. */
  get memoryBytes(): number {
    return this.contentBytes + this.tableBytes + this.expires.size * ENTRY_BYTES;
  }

  /**
   * The part of `memoryBytes` that is used by hash tables and their entries, rather than by keys
   * and values.
   */
  get overheadBytes(): number {
    const entry = this.slotKeys === null ? ENTRY_BYTES : CLUSTER_ENTRY_BYTES;
    return this.tableBytes + this.keys.size * entry + this.expires.size * ENTRY_BYTES;
  }

  private get tableBytes(): number {
    return BUCKET_BYTES * (this.keyBuckets + this.expireBuckets);
  }

  private addToSlot(slot: number, count: number): void {
    if (this.#sharesSlotKeys || this.slotKeys === NO_SLOT_KEYS)
      this.slotKeys = (this.slotKeys as Int32Array).slice();
    this.#sharesSlotKeys = false;
    const { slotKeys } = this as { slotKeys: Int32Array };
    slotKeys[slot] = (slotKeys[slot] as number) + count;
  }

  private entryBytes(key: string): number {
    return (this.slotKeys === null ? ENTRY_BYTES : CLUSTER_ENTRY_BYTES) + sdsBytes(key.length);
  }

  /** Exchanges contents with another database (SWAPDB). Both keep their database numbers. */
  swap(other: Database): void {
    [this.keys, other.keys] = [other.keys, this.keys];
    [this.expires, other.expires] = [other.expires, this.expires];
    [this.keyBuckets, other.keyBuckets] = [other.keyBuckets, this.keyBuckets];
    [this.expireBuckets, other.expireBuckets] = [other.expireBuckets, this.expireBuckets];
    [this.averageTtlMs, other.averageTtlMs] = [other.averageTtlMs, this.averageTtlMs];
    [this.expireCursor, other.expireCursor] = [other.expireCursor, this.expireCursor];
    [this.nextSeq, other.nextSeq] = [other.nextSeq, this.nextSeq];
    [this.contentBytes, other.contentBytes] = [other.contentBytes, this.contentBytes];
    [this.#owned, other.#owned] = [other.#owned, this.#owned];
    [this.#stamp, other.#stamp] = [other.#stamp, this.#stamp];
    [this.#found, other.#found] = [other.#found, this.#found];
    [this.#numbered, other.#numbered] = [other.#numbered, this.#numbered];
  }

  /** Creates a copy that shares all chunks. Both sides copy a chunk before modifying it. */
  copy(copyArray?: CopyArray): Database {
    const twin = new Database(this.index, false);
    twin.keys = this.keys.copy();
    twin.expires = this.expires.copy();
    twin.keyBuckets = this.keyBuckets;
    twin.expireBuckets = this.expireBuckets;
    twin.hasChild = this.hasChild;
    twin.roomBytes = this.roomBytes;
    twin.slotKeys = this.slotKeys;
    // A checkpoint file takes the counts, which would otherwise keep 64 kB per node in memory.
    if (copyArray && this.slotKeys && this.size > 0) twin.slotKeys = copyArray(this.slotKeys);
    else twin.#sharesSlotKeys = this.#sharesSlotKeys = true;
    twin.averageTtlMs = this.averageTtlMs;
    twin.expireCursor = this.expireCursor;
    twin.nextSeq = this.nextSeq;
    twin.contentBytes = this.contentBytes;
    this.#owned = new WeakSet();
    this.#stamp = {};
    return twin;
  }

  /**
   * Compacts the key records that this database no longer shares with `present`, which is a later
   * copy of the same database.
   *
   * @returns whether anything was compacted
   */
  pack(present: Database, twins: Map<object, object>): boolean {
    return this.keys.pack(present.keys, twins, packRecords);
  }

  /**
   * Like `copy`, for a database that replaces `old` in a server. The tables are sized for their
   * content, as they would be after loading a file.
   */
  copyFor(old: Database): Database {
    const isCluster = old.slotKeys !== null;
    const twin = isCluster === (this.slotKeys !== null) ? this.copy() : this.refilled(isCluster);
    twin.keyBuckets = bucketsFor(twin.keys.size);
    twin.expireBuckets = bucketsFor(twin.expires.size);
    twin.hasChild = old.hasChild;
    twin.roomBytes = old.roomBytes;
    return twin;
  }

  /**
   * Copies the keys into a new database, which tracks key counts by slot only if `isCluster` is
   * set.
   */
  private refilled(isCluster: boolean): Database {
    const fresh = new Database(this.index, isCluster);
    for (const [key, entry] of this.keys.entries())
      fresh.put(key, undefined, entry.value, entry.expireMs, entry.lru, entry.isRaw);
    return fresh;
  }
}
