/**
 * The recorded runs of a real redis-server 7.0.15 (`test/fidelity/recorded`), limited to the fields
 * that are compared.
 */

/**
 * The timings of one run: the time of each milestone (phase) in ms since the fault, or null for one
 * that did not happen.
 */
export type Phases = Readonly<Record<string, number | null>>;

export interface RecordedRun {
  readonly phases: Phases;
  /** The longest stall of the recording harness, in ms. */
  readonly lagMax?: number;
  /** The machine's one-minute load average at the end of the run. */
  readonly load1?: number;
  /** In stale-master runs, how long the master was paused, in multiples of the node timeout. */
  readonly factor?: number;
  /**
   * The parameters of idle and MEET runs: node count, master count, node timeout, topology and
   * outcome.
   */
  readonly N?: number;
  readonly masters?: number;
  readonly nt?: number;
  readonly topo?: string;
  readonly outcome?: string;
  /**
   * The parameters of Sentinel runs: down-after-milliseconds and, in split-brain runs, the
   * min-replicas settings and whether a Sentinel was partitioned with the master.
   */
  readonly da?: number;
  readonly minrep?: number;
  readonly maxlag?: number;
  readonly withS?: boolean;
  /**
   * The parameters of cluster administration runs. `mode` is the CLUSTER FAILOVER option, or how
   * clients refreshed their slot map after MOVED. `what` is the node that was killed, and `slots`
   * is the number of migrated slots.
   */
  readonly mode?: string;
  readonly what?: string;
  readonly slots?: number;
  readonly pipeline?: number;
  /**
   * The parameters of replication runs: the partition's length and the restart delay in ms, and the
   * size of the master's dataset.
   */
  readonly cut?: number;
  readonly restartDelay?: number;
  readonly keys?: number;
  readonly valueBytes?: number;
  /**
   * The parameters of crash runs: the number of replicas, what crashed, the one-way latency in ms,
   * WAIT's replica count, and min-replicas-to-write.
   */
  readonly R?: number;
  readonly crash?: string;
  readonly lat?: number;
  readonly wait?: number;
  readonly mr?: number;
  /** In replication lag runs, the one-way latency between the servers in ms. */
  readonly oneWayMs?: number;
  /**
   * In persistence runs, the server's persistence policy and whether its machine also lost power.
   */
  readonly policy?: string;
  readonly emulatedPowerLoss?: boolean;
  /**
   * The events that the real servers logged (prefix `l:`) or published (prefix `s:`). Only the
   * first runs in a recording include them.
   */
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
  /** In reshard runs, the dataset and the clients' command mix. */
  readonly keysPerSlot?: number;
  readonly valueBytes?: number;
  readonly mix?: string;
  readonly runs: readonly RecordedRun[];
}

/**
 * Maximum accepted stall of the machine on which the real runs were recorded. A run with a longer
 * stall reflects that machine's load and not the behaviour of Redis.
 */
const LAG_MS_MAX = 300;

/** Returns the recorded runs during which the recording machine did not stall. */
export function cleanRuns(file: Pick<RecordedFile, 'runs'>): RecordedRun[] {
  return file.runs.filter((run) => (run.lagMax ?? 0) <= LAG_MS_MAX);
}

/**
 * Like `cleanRuns`, but keeps all runs of the idle cluster bus recordings. Their counters come from
 * Redis itself, so a stall of the recording harness does not affect them.
 */
export function countedRuns(name: string, file: RecordedFile): readonly RecordedRun[] {
  return name.startsWith('h_bus') ? file.runs : cleanRuns(file);
}

/**
 * Returns the values of one measurement (`phase`) across runs, skipping runs that have no value for
 * it.
 */
export function valuesOf(runs: readonly { readonly phases: Phases }[], phase: string): number[] {
  return runs
    .map((run) => run.phases[phase])
    .filter((value): value is number => typeof value === 'number');
}
