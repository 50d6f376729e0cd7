/** A period in which the commands of one shard's simulated clients failed or waited. Times are virtual µs. */
export interface Interruption {
  readonly shard: number;
  /** Time of the last successful command before the interruption. */
  readonly lastOkUs: number;
  /** When the first command that failed or waited was sent. */
  readonly fromUs: number;
  /** Time of the first successful command afterwards, or -1 if the interruption is ongoing. */
  readonly toUs: number;
}
