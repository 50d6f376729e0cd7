/**
 * The type of one line of `test/fidelity/large.jsonl`: observations of a real large cluster, from
 * this project's recordings or from a public report.
 */

export interface LargeShape {
  /** `idle`: no fault. `kill`: one master is killed. `mass`: many masters are killed at once. */
  readonly kind: 'idle' | 'kill' | 'mass';
  readonly nodes: number;
  /** Number of masters. The other nodes are replicas, divided evenly among them. */
  readonly masters: number;
  readonly nodeTimeoutMs: number;
  /** Number of masters that are killed in a `mass` experiment. */
  readonly killed?: number;
  /**
   * How long a `mass` experiment waits for the last master to be replaced. Defaults to 16 node
   * timeouts.
   */
  readonly withinMs?: number;
}

/** Metrics by name, with null for an event that did not happen. */
export type LargeClusterMetrics = Readonly<Record<string, number | null>>;

export interface LargeRecord extends LargeShape {
  /** The author of the observation, and where it is published. */
  readonly source: string;
  readonly runs: readonly LargeClusterMetrics[];
  /** A paraphrase of any findings in the report that are not metrics of a single run. */
  readonly says?: string;
}

/** The description of each metric. */
export const LARGE_CLUSTER_METRICS: Readonly<Record<string, string>> = {
  pings: 'PINGs a second, all nodes',
  nodeKBps: 'kB a second that a node sends',
  burstPercent: '% of them in the busiest 0.2 s',
  cpuPercent: '% of a core that a node takes',
  failMs: 'ms from the kill to the first FAIL',
  spreadMs: 'ms from the first FAIL to the last',
  wonMs: 'ms from the kill to the election',
  firstRound: 'masters replaced at the first try',
  lastWonMs: 'ms until the last is replaced',
};
