/**
 * A set value: sorted integers while they are few (encoding `intset`), otherwise a hash table.
 *
 * A non-integer member, or too many integers, converts it permanently to a hash table. Source:
 * redis 7.0.15, t_set.c, setTypeAdd, setTypeConvert.
 */
import { ChunkedMap } from '../../base/ChunkedMap.ts';
import type { Collection } from './Collection.ts';
import { IntSet, readMember } from './IntSet.ts';
import { allocated, sdsBytes, tableBytes } from './memory.ts';
import { randomKey, type Below } from './randomKey.ts';
import { rdbBlobBytes, rdbLengthBytes, rdbStringBytes } from './rdbString.ts';

/** Size of a robj, and of a robj plus the dict header. */
const OBJECT_BYTES = 16;
const DICT_BYTES = 16 + 64;
/** Size of a dictEntry. */
const ENTRY_BYTES = 32;

/** Maximum size of an intset, regardless of set-max-intset-entries. */
const INTSET_ENTRIES_MAX = 2 ** 30;

export class SetValue implements Collection {
  readonly type = 'set';
  private integers: IntSet | null = new IntSet();
  private members: ChunkedMap<true> | null = null;
  /** Memory used by the hash table's members. */
  private contentBytes = 0;
  /**
   * Cached RDB size of the intset, or -1 if it must be recomputed. Not part of the simulation
   * state.
   */
  #savedBytes = -1;

  /** @param intsetMax the value of `set-max-intset-entries` */
  static of(members: Iterable<string>, intsetMax: number): SetValue {
    const set = new SetValue();
    for (const member of members) set.add(member, intsetMax);
    return set;
  }

  /**
   * Builds a set from an intset loaded from a file, and converts it to a hash table if it is too
   * large.
   */
  static ofIntegers(integers: IntSet, intsetMax: number): SetValue {
    const set = new SetValue();
    set.integers = integers;
    if (integers.size > intsetMax) set.unpack(integers);
    return set;
  }

  get encoding(): 'intset' | 'hashtable' {
    return this.members === null ? 'intset' : 'hashtable';
  }

  get size(): number {
    return this.members === null ? (this.integers as IntSet).size : this.members.size;
  }

  get memoryBytes(): number {
    if (this.members === null) return OBJECT_BYTES + allocated((this.integers as IntSet).bytes);
    return DICT_BYTES + tableBytes(this.members.size) + this.contentBytes;
  }

  get rdbBytes(): number {
    if (this.members !== null) {
      const bytes = this.members.sum((member) => rdbStringBytes(member, true));
      return rdbLengthBytes(this.members.size) + bytes;
    }
    if (this.#savedBytes < 0) this.#savedBytes = rdbStringBytes(this.packed() as string, true);
    return this.#savedBytes;
  }

  get rdbPlainBytes(): number {
    if (this.members === null) return rdbBlobBytes((this.integers as IntSet).bytes);
    let bytes = rdbLengthBytes(this.members.size);
    for (const member of this.members.keys()) bytes += rdbStringBytes(member, false);
    return bytes;
  }

  /** The hash table for cursor scans, or null while the set is an intset. */
  get table(): ChunkedMap<true> | null {
    return this.members;
  }

  /** The encoded intset, or null if the set is a hash table. */
  packed(): string | null {
    return this.integers?.encode() ?? null;
  }

  has(member: string): boolean {
    if (this.members !== null) return this.members.has(member);
    const value = readMember(member);
    return value !== null && (this.integers as IntSet).has(value);
  }

  /**
   * @param intsetMax the value of `set-max-intset-entries`
   * @returns whether the member is new
   */
  add(member: string, intsetMax: number): boolean {
    const { integers } = this;
    if (integers === null) return this.addText(member);
    const value = readMember(member);
    if (value === null) {
      this.unpack(integers);
      return this.addText(member);
    }
    if (!integers.add(value)) return false;
    this.#savedBytes = -1;
    if (integers.size > Math.min(intsetMax, INTSET_ENTRIES_MAX)) this.unpack(integers);
    return true;
  }

  /** @returns whether the member was present */
  delete(member: string): boolean {
    if (this.members !== null) {
      if (!this.members.delete(member)) return false;
      this.contentBytes -= ENTRY_BYTES + sdsBytes(member.length);
      return true;
    }
    const value = readMember(member);
    if (value === null || !(this.integers as IntSet).delete(value)) return false;
    this.#savedBytes = -1;
    return true;
  }

  /** All members: in ascending order for an intset, otherwise in hash table order. */
  list(): string[] {
    return this.members === null
      ? (this.integers as IntSet).members()
      : Array.from(this.members.keys());
  }

  /** A uniformly random member. The set must not be empty. */
  random(below: Below): string {
    if (this.members !== null) return randomKey(this.members, below);
    const integers = this.integers as IntSet;
    return integers.at(below(integers.size));
  }

  copy(): SetValue {
    const twin = new SetValue();
    twin.integers = this.integers?.copy() ?? null;
    twin.members = this.members?.copy() ?? null;
    twin.contentBytes = this.contentBytes;
    twin.#savedBytes = this.#savedBytes;
    return twin;
  }

  private addText(member: string): boolean {
    const members = this.members as ChunkedMap<true>;
    if (members.has(member)) return false;
    members.set(member, true);
    this.contentBytes += ENTRY_BYTES + sdsBytes(member.length);
    return true;
  }

  private unpack(integers: IntSet): void {
    this.members = new ChunkedMap();
    this.integers = null;
    for (const member of integers.members()) this.addText(member);
  }
}
