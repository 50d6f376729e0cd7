/** A period in which the commands of one shard's simulated clients failed or waited. Times are virtual µs. */
export interface Interruption {
  readonly shard: number;
  /** The last success before it. */
  readonly lastOkUs: number;
  /** When the first command that failed or waited was sent. */
  readonly fromUs: number;
  /** The first success after it; -1 = it goes on. */
  readonly toUs: number;
}
