/** Call statistics of one command. */
export interface CallStats {
  /** Name in the command table: `get`, `config|set`. */
  readonly name: string;
  calls: number;
  /** Total duration of all calls, in virtual µs. */
  us: number;
  rejected: number;
  failed: number;
  /** The last call's duration, and how many consecutive calls had that duration. */
  lastUs: number;
  lastCalls: number;
  /** Histogram of the earlier calls: a bucket's upper bound in ns → number of calls. */
  durations: Map<number, number>;
}
