/**
 * The end of a series of failed commands in a shard. The event `client.recovered` may come earlier,
 * because a successful read does not end a series of failed writes.
 */
export interface ServedAgain {
  readonly shard: number;
  readonly atUs: number;
  /** The start of the series. */
  readonly fromUs: number;
  /** The first success after the series, or -1 if the clients were idle after their last failure. */
  readonly okUs: number;
  /** The instance of the clients whose series it was. Absent if there is only one. */
  readonly instance?: number;
}
