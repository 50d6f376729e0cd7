/**
 * The results of client commands for each simulated second of a history branch, recorded when that
 * second is first simulated. This lets charts show periods that the user never watched, because a
 * seek skipped them or a shared link opened at a later time.
 */
import type { ClientSecond } from '../../model/protocol/ClientsSummary.ts';

/**
 * Maximum number of seconds to keep, which is more than the charts show. Older entries are dropped.
 */
const SECONDS_MAX = 3_600;

export class ClientLog {
  /** The next simulated second to record. Earlier seconds have been recorded or were skipped. */
  nextSecond = 1;
  private seconds: ClientSecond[] = [];

  /**
   * @param read returns the results of the last complete second; it is called only if `second` has
   *   not been recorded yet
   */
  note(second: number, read: () => ClientSecond): void {
    if (second < this.nextSecond) return;
    this.nextSecond = second + 1;
    this.seconds.push(read());
    if (this.seconds.length > SECONDS_MAX) this.seconds.splice(0, SECONDS_MAX / 10);
  }

  /** Returns the entries from `second` on. */
  from(second: number): readonly ClientSecond[] {
    return this.seconds.slice(this.indexOf(second));
  }

  /**
   * Returns a copy of this log for a new history branch that diverges during the given simulated
   * second.
   */
  forkIn(second: number): ClientLog {
    const fork = new ClientLog();
    fork.seconds = this.seconds.slice(0, this.indexOf(second + 1));
    fork.nextSecond = Math.min(this.nextSecond, second + 1);
    return fork;
  }

  private indexOf(second: number): number {
    const found = this.seconds.findIndex((one) => one.second >= second);
    return found < 0 ? this.seconds.length : found;
  }
}
