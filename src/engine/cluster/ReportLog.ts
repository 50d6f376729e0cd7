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
/**
 * When the failure report log shrinks after a burst of reports, it keeps room for this many
 * records.
 */
const RETAINED_CAPACITY = 16;

/**
 * Bit set of the nodes whose failure reports `takeOut` last removed. A scratch buffer, not part of
 * the simulation state.
 */
const taken = new Int32Array(0x1_0000 / 32);

export class ReportLog {
  /** Number of failure reports about each node, by node-table index. */
  counts: Uint16Array;
  /** Total number of reports. */
  total = 0;
  /** Number of nodes with at least one report. */
  subjects = 0;
  /** Length of a bit set of nodes, in 32-bit words. */
  private words: number;
  /** For each reporting node, the sequence number of its latest record in this log. */
  private latest: Int32Array;
  /**
   * A ring buffer of records, one for each heartbeat that carried failure reports. A record is a
   * bit set of the reported nodes, followed by the sequence number of the same reporter's previous
   * record. Record n is at index n modulo the capacity, which is a power of two.
   */
  private records: Int32Array;
  private timesMs = new Float64Array(4);
  /** Sequence numbers of the oldest retained record and of the next record. */
  private first = 0;
  private next = 0;

  /** @param columns the capacity in nodes, a multiple of 32 */
  constructor(columns: number) {
    this.counts = new Uint16Array(columns);
    this.words = columns >> 5;
    this.latest = new Int32Array(columns).fill(NONE);
    this.records = new Int32Array(this.timesMs.length * (this.words + 1));
  }

  /** Returns false if the log certainly has no report from this reporter. */
  mayHoldOf(reporter: number): boolean {
    return (this.latest[reporter] as number) >= this.first;
  }

  /**
   * Records that the node `reporter` has flagged the nodes in the bit set `subjects` as failing.
   */
  add(reporter: number, subjects: Int32Array, atMs: number): void {
    if (this.next - this.first === this.timesMs.length) this.layOut(this.counts.length, 2);
    const { records, words } = this;
    const place = this.placeOf(this.next);
    this.takeOut(reporter, subjects);
    for (let word = 0; word < words; word++) {
      records[place + word] = subjects[word] as number;
      taken[word] = (subjects[word] as number) & ~(taken[word] as number);
    }
    this.count(taken, 0, 1);
    records[place + words] = this.latest[reporter] as number;
    this.timesMs[this.ringOf(this.next)] = atMs;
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
    while (this.first < this.next && (this.timesMs[this.ringOf(this.first)] as number) < oldestMs)
      this.count(this.records, this.placeOf(this.first++), -1);
    const room = this.timesMs.length;
    if (room > RETAINED_CAPACITY && this.next - this.first < room / 4)
      this.layOut(this.counts.length, 1 / 2);
  }

  /** Counts the reports about a node since `oldestMs`. Has no side effects. */
  countSince(subject: number, oldestMs: number): number {
    let count = this.counts[subject] ?? 0;
    for (let record = this.first; record < this.next && count > 0; record++) {
      if ((this.timesMs[this.ringOf(record)] as number) >= oldestMs) break;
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
    if (columns > this.counts.length) this.layOut(columns, 1);
  }

  copy(copyArray = sliceArray): ReportLog {
    const twin = Object.assign(new ReportLog(0), this);
    twin.counts = copyArray(this.counts);
    twin.latest = copyArray(this.latest);
    twin.records = copyArray(this.records);
    twin.timesMs = copyArray(this.timesMs);
    return twin;
  }

  private ringOf(record: number): number {
    return record & (this.timesMs.length - 1);
  }

  private placeOf(record: number): number {
    return Math.imul(this.ringOf(record), this.words + 1);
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
    const { counts, words } = this;
    let changed = 0;
    let subjects = 0;
    for (let word = 0; word < words; word++) {
      for (let left = sets[place + word] as number; left !== 0; left &= left - 1) {
        const column = lowestColumn(word, left);
        const before = counts[column] as number;
        counts[column] = before + by;
        changed += by;
        subjects += +(before === 0) - +(before === -by);
      }
    }
    this.total += changed;
    this.subjects += subjects;
  }

  private layOut(columns: number, times: number): void {
    const before = Object.assign(new ReportLog(0), this);
    (this.counts = new Uint16Array(columns)).set(before.counts);
    (this.latest = new Int32Array(columns).fill(NONE)).set(before.latest);
    this.words = columns >> 5;
    this.timesMs = new Float64Array(before.timesMs.length * times);
    this.records = new Int32Array(this.timesMs.length * (this.words + 1));
    for (let record = this.first; record < this.next; record++) {
      const [from, to] = [before.placeOf(record), this.placeOf(record)];
      for (let word = 0; word < before.words; word++)
        this.records[to + word] = before.records[from + word] as number;
      this.records[to + this.words] = before.records[from + before.words] as number;
      this.timesMs[this.ringOf(record)] = before.timesMs[before.ringOf(record)] as number;
    }
  }
}
