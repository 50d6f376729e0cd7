/** Call statistics of one command. */
export interface CallStats {
  /** The name in the command table, such as `get` or `config|set`. */
  readonly name: string;
  calls: number;
  /** Total duration of all calls, in virtual µs. */
  us: number;
  rejected: number;
  failed: number;
  /** The last call's duration, and how many consecutive calls had that duration. */
  lastUs: number;
  lastCalls: number;
  /**
   * A histogram of the earlier calls, which maps each bucket's upper bound in ns to its number of
   * calls.
   */
  durations: Map<number, number>;
}
