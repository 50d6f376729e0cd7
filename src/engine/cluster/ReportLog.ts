/**
 * Compact storage for the failure reports of a node in a large cluster. When a site fails, each of
 * 667 nodes holds reports from 334 masters about 333 nodes. Reports are therefore stored as they
 * arrived, in one record for each heartbeat. A record has a bit set for each reported node, until a
 * newer report from the same reporter supersedes it. Node sets have the layout of `Suspects`.
 *
 * Differs from Redis: a report is dropped when it expires, not when reports are next counted.
 * Setting the clock back or raising the node timeout afterwards does not restore it.
 */
import { sliceArray } from '../../base/stateCopy.ts';
import { lowestColumn } from './message.ts';

const NONE = -1;
/** The log is resized to its current records plus a quarter, plus this many. */
const SPARE_RECORDS = 8;

/**
 * Bit set of the nodes whose failure reports `takeOut` last removed. A scratch buffer, not part of
 * the simulation state.
 */
const taken = new Int32Array(0x1_0000 / 32);

export class ReportLog {
  /** Number of failure reports about each node, by node-table index. */
  counts: Uint16Array;
  /**
   * Bit set of the nodes with at least one report. Gossip reads this set instead of `counts`, which
   * takes 16 times as many CPU cache lines.
   */
  reported: Int32Array;
  /** Total number of reports. */
  total = 0;
  /** Number of nodes with at least one report. */
  subjects = 0;
  /** Time of the oldest record. Every heartbeat reads it, and `timesMs` is rarely in the cache. */
  private firstMs = Infinity;
  /** Length of a bit set of nodes, in 32-bit words. */
  private words: number;
  /** For each reporting node, the sequence number of its latest record in this log. */
  private latest: Int32Array;
  /**
   * One record for each heartbeat that carried failure reports, oldest first. A record is a bit set
   * of the reported nodes, followed by the sequence number of the same reporter's previous record.
   */
  private records = new Int32Array(0);
  private timesMs = new Float64Array(0);
  /** Sequence number of the record at the start of `records` and `timesMs`. */
  private base = 0;
  /** Sequence numbers of the oldest retained record and of the next record. */
  private first = 0;
  private next = 0;

  /** @param columns the capacity in nodes, a multiple of 32 */
  constructor(columns: number) {
    this.counts = new Uint16Array(columns);
    this.words = columns >> 5;
    this.reported = new Int32Array(this.words);
    this.latest = new Int32Array(columns).fill(NONE);
  }

  /** Returns false if the log certainly has no report from this reporter. */
  mayHoldOf(reporter: number): boolean {
    return (this.latest[reporter] as number) >= this.first;
  }

  /** Reads the memory that a heartbeat from this node will need; see `readAhead.ts`. */
  prefetch(reporter: number): number {
    const { records, counts, words, first } = this;
    let seen = +(this.firstMs > 0) ^ records.length ^ counts.length;
    for (let record = this.latest[reporter] ?? NONE; record >= first;) {
      const place = this.placeOf(record);
      seen ^= (records[place] as number) ^ (records[place + (words >> 1)] as number);
      record = records[place + words] as number;
    }
    return seen;
  }

  /**
   * Records that the node `reporter` has flagged the nodes in the bit set `subjects` as failing.
   */
  add(reporter: number, subjects: Int32Array, atMs: number): void {
    if (this.indexOf(this.next) === this.timesMs.length) this.resize(this.words);
    const { records, words } = this;
    const place = this.placeOf(this.next);
    this.takeOut(reporter, subjects);
    for (let word = 0; word < words; word++) {
      records[place + word] = subjects[word] as number;
      taken[word] = (subjects[word] as number) & ~(taken[word] as number);
    }
    this.count(taken, 0, 1);
    records[place + words] = this.latest[reporter] as number;
    this.timesMs[this.indexOf(this.next)] = atMs;
    if (this.first === this.next) this.firstMs = atMs;
    this.latest[reporter] = this.next++;
  }

  /**
   * Removes the failure reports of the node `reporter` about the nodes in the bit set `subjects`.
   */
  withdraw(reporter: number, subjects: Int32Array): void {
    this.takeOut(reporter, subjects);
    this.count(taken, 0, -1);
  }

  /** Drops reports older than `oldestMs`. */
  expire(oldestMs: number): void {
    while (this.firstMs < oldestMs) {
      this.count(this.records, this.placeOf(this.first++), -1);
      this.firstMs =
        this.first < this.next ? (this.timesMs[this.indexOf(this.first)] as number) : Infinity;
    }
    if (this.indexOf(this.first) > this.next - this.first + SPARE_RECORDS) this.resize(this.words);
  }

  /** Counts the reports about a node since `oldestMs`. Has no side effects. */
  countSince(subject: number, oldestMs: number): number {
    let count = this.counts[subject] ?? 0;
    for (let record = this.first; record < this.next && count > 0; record++) {
      if ((this.timesMs[this.indexOf(record)] as number) >= oldestMs) break;
      count -= ((this.records[this.placeOf(record) + (subject >> 5)] as number) >>> subject) & 1;
    }
    return count;
  }

  /** Drops all reports from and about a node. */
  forget(column: number): void {
    if (column >= this.counts.length) return;
    const set = new Int32Array(this.words).fill(-1);
    this.withdraw(column, set);
    set.fill(0)[column >> 5] = 1 << column;
    for (let reporter = 0; this.counts[column] !== 0; reporter++) this.withdraw(reporter, set);
  }

  /** Grows the log to hold at least this many nodes. */
  widen(columns: number): void {
    if (columns >> 5 <= this.words) return;
    const { counts, reported, latest } = this;
    (this.reported = new Int32Array(columns >> 5)).set(reported);
    (this.counts = new Uint16Array(columns)).set(counts);
    (this.latest = new Int32Array(columns).fill(NONE)).set(latest);
    this.resize(columns >> 5);
  }

  copy(copyArray = sliceArray): ReportLog {
    const twin = Object.assign(new ReportLog(0), this);
    twin.counts = copyArray(this.counts);
    twin.reported = copyArray(this.reported);
    twin.latest = copyArray(this.latest);
    twin.records = copyArray(this.records);
    twin.timesMs = copyArray(this.timesMs);
    return twin;
  }

  private indexOf(record: number): number {
    return record - this.base;
  }

  private placeOf(record: number): number {
    return Math.imul(this.indexOf(record), this.words + 1);
  }

  /**
   * Removes a reporter's failure reports about the nodes in `subjects` from the log, and stores the
   * removed ones as a bit set in the scratch buffer `taken`.
   */
  private takeOut(reporter: number, subjects: Int32Array): void {
    const { records, words, first } = this;
    for (let word = 0; word < words; word++) taken[word] = 0;
    for (let record = this.latest[reporter] as number; record >= first;) {
      const place = this.placeOf(record);
      for (let word = 0; word < words; word++) {
        const held = (records[place + word] as number) & (subjects[word] as number);
        taken[word] = (taken[word] as number) | held;
        records[place + word] = (records[place + word] as number) ^ held;
      }
      record = records[place + words] as number;
    }
  }

  /**
   * Adds `by` to the failure report count of each node in the bit set that starts at index `place`
   * of `sets`.
   */
  private count(sets: Int32Array, place: number, by: number): void {
    const { counts, reported, words } = this;
    let changed = 0;
    for (let word = 0; word < words; word++) {
      for (let left = sets[place + word] as number; left !== 0; left &= left - 1) {
        const column = lowestColumn(word, left);
        const before = counts[column] as number;
        counts[column] = before + by;
        changed += by;
        if (before !== 0 && before + by !== 0) continue;
        reported[word] = (reported[word] as number) ^ (1 << column);
        this.subjects += by;
      }
    }
    this.total += changed;
  }

  /** Moves the retained records to new arrays, in which a bit set has `words` words. */
  private resize(words: number): void {
    const count = this.next - this.first;
    const timesMs = new Float64Array(count + (count >> 2) + SPARE_RECORDS);
    const records = new Int32Array(timesMs.length * (words + 1));
    timesMs.set(this.timesMs.subarray(this.indexOf(this.first), this.indexOf(this.next)));
    const retained = this.records.subarray(this.placeOf(this.first), this.placeOf(this.next));
    if (words === this.words) records.set(retained);
    else
      for (let index = 0; index < count; index++) {
        const [from, to] = [index * (this.words + 1), index * (words + 1)];
        records.set(retained.subarray(from, from + this.words), to);
        records[to + words] = retained[from + this.words] as number;
      }
    Object.assign(this, { words, records, timesMs, base: this.first });
  }
}
