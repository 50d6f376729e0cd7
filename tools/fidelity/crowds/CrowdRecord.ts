/** What was seen of a real cluster of some size, by us or in a public report: a line of `test/fidelity/large.jsonl`. */

export interface CrowdShape {
  /** `idle`: nothing happens; `kill`: a master is killed; `mass`: many are, at once. */
  readonly kind: 'idle' | 'kill' | 'mass';
  readonly nodes: number;
  /** The others are replicas, as many of each. */
  readonly masters: number;
  readonly nodeTimeoutMs: number;
  /** Masters that `mass` kills. */
  readonly killed?: number;
  /** How long `mass` waits for the last of them to be replaced; absent = 16 node-timeouts. */
  readonly withinMs?: number;
}

/** Null = it did not happen. */
export type CrowdFigures = Readonly<Record<string, number | null>>;

export interface CrowdRecord extends CrowdShape {
  /** Who saw it, and where that can be read. */
  readonly source: string;
  readonly runs: readonly CrowdFigures[];
  /** What a report says that is no figure of one run, in our words. */
  readonly says?: string;
}

/** Each figure that a trial gives, in words. */
export const CROWD_FIGURES: Readonly<Record<string, string>> = {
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
