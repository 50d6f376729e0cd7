/**
 * The recorded runs of a real redis-server 7.0.15 (`test/fidelity/recorded`), limited to the fields
 * that are compared.
 */

/** The phases of one run in ms since the fault, or null for a phase that did not happen. */
export type Phases = Readonly<Record<string, number | null>>;

export interface RecordedRun {
  readonly phases: Phases;
  /** Longest stall of the recording harness, ms. */
  readonly lagMax?: number;
  /** Stale-master runs: the length of the pause, in node timeouts. */
  readonly factor?: number;
  /** Idle and MEET runs. */
  readonly N?: number;
  readonly masters?: number;
  readonly nt?: number;
  readonly topo?: string;
  readonly outcome?: string;
  /**
   * Sentinel runs: down-after-milliseconds and, for a split, the min-replicas settings and whether
   * a Sentinel was partitioned too.
   */
  readonly da?: number;
  readonly minrep?: number;
  readonly maxlag?: number;
  readonly withS?: boolean;
  /**
   * Cluster operation runs: the failover option or what MOVED refreshed, what was killed, and the
   * number of migrated slots.
   */
  readonly mode?: string;
  readonly what?: string;
  readonly slots?: number;
  readonly pipeline?: number;
  /**
   * Replication runs: the partition's length and the restart delay in ms, and the master's dataset.
   */
  readonly cut?: number;
  readonly restartDelay?: number;
  readonly keys?: number;
  readonly valueBytes?: number;
  /**
   * Crash runs: the number of replicas, what crashed, the one-way latency in ms, WAIT's replica
   * count, and min-replicas-to-write.
   */
  readonly R?: number;
  readonly crash?: string;
  readonly lat?: number;
  readonly wait?: number;
  readonly mr?: number;
  /** Lag runs: the one-way latency between the servers, in ms. */
  readonly oneWayMs?: number;
  /** Persistence runs: the server's persistence policy, and whether its machine lost power too. */
  readonly policy?: string;
  readonly emulatedPowerLoss?: boolean;
  /** Events that were logged (`l:`) and published (`s:`), in the first runs of a file. */
  readonly events?: readonly RecordedEvent[];
}

/** The time in ms since the fault, the reporting node, the event, and its details. */
export type RecordedEvent = readonly [ms: number, node: string, event: string, text?: string];

export interface RecordedFile {
  readonly scenario: string;
  readonly nodeTimeout?: number;
  readonly masters?: number;
  readonly replicasPerMaster?: number;
  readonly spread?: boolean;
  readonly oneWayMs?: number;
  readonly minReplicas?: number;
  readonly sentinels?: number;
  readonly quorum?: number;
  /** Number of replicas of the single master. */
  readonly replicas?: number;
  readonly downAfter?: number;
  readonly failoverTimeout?: number;
  /** Reshard runs: the dataset and the clients' command mix. */
  readonly keysPerSlot?: number;
  readonly valueBytes?: number;
  readonly mix?: string;
  readonly runs: readonly RecordedRun[];
}

/**
 * A run in which the recording machine stalled for longer than this measures the machine, not
 * Redis.
 */
const LAG_MS_MAX = 300;

/** Returns the runs in which the recording machine did not stall. */
export function cleanRuns(file: RecordedFile): RecordedRun[] {
  return file.runs.filter((run) => (run.lagMax ?? 0) <= LAG_MS_MAX);
}

/**
 * Like `cleanRuns`, but keeps all idle-bus runs. Their counters come from Redis itself, so a
 * stalled harness does not affect them.
 */
export function countedRuns(name: string, file: RecordedFile): readonly RecordedRun[] {
  return name.startsWith('h_bus') ? file.runs : cleanRuns(file);
}

/** Returns a phase's values across runs, skipping runs in which it did not happen. */
export function valuesOf(runs: readonly { readonly phases: Phases }[], phase: string): number[] {
  return runs
    .map((run) => run.phases[phase])
    .filter((value): value is number => typeof value === 'number');
}
