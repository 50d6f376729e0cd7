/** The recorded runs of a real redis-server 7.0.15 (`test/fidelity/recorded`), as far as they are judged. */

/** Phases of one run, ms since the fault; null = did not happen. */
export type Phases = Readonly<Record<string, number | null>>;

export interface RecordedRun {
  readonly phases: Phases;
  /** Longest stall of the recording harness, ms. */
  readonly lagMax?: number;
  /** Stale-master runs: paused for this many node-timeouts. */
  readonly factor?: number;
  /** Idle and MEET runs. */
  readonly N?: number;
  readonly masters?: number;
  readonly nt?: number;
  readonly topo?: string;
  readonly outcome?: string;
  /** Runs with Sentinels: down-after-milliseconds; the split's min-replicas, and whether a Sentinel was cut off, too. */
  readonly da?: number;
  readonly minrep?: number;
  readonly maxlag?: number;
  readonly withS?: boolean;
  /** Operated clusters: the failover's word, or what MOVED renewed; what was killed; slots that moved. */
  readonly mode?: string;
  readonly what?: string;
  readonly slots?: number;
  readonly pipeline?: number;
  /** Replication: ms of a cut, ms until a restart, and what the master held. */
  readonly cut?: number;
  readonly restartDelay?: number;
  readonly keys?: number;
  readonly valueBytes?: number;
  /** Crashes: replicas, what ended, one-way ms between servers, WAIT's number, min-replicas-to-write. */
  readonly R?: number;
  readonly crash?: string;
  readonly lat?: number;
  readonly wait?: number;
  readonly mr?: number;
  /** Lag: one-way ms between the servers. */
  readonly oneWayMs?: number;
  /** Files: what the server kept, and whether its machine ended with it. */
  readonly policy?: string;
  readonly emulatedPowerLoss?: boolean;
  /** Events that were logged (`l:`) and published (`s:`), in the first runs of a file. */
  readonly events?: readonly RecordedEvent[];
}

/** Moment (ms since the fault), who told it, what, and more of it. */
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
  /** Replicas of the one master. */
  readonly replicas?: number;
  readonly downAfter?: number;
  readonly failoverTimeout?: number;
  /** Reshards: the data, and what clients did with it. */
  readonly keysPerSlot?: number;
  readonly valueBytes?: number;
  readonly mix?: string;
  readonly runs: readonly RecordedRun[];
}

/** Runs in which the recording machine stalled longer than this tell of the machine, not of Redis. */
const LAG_MS_MAX = 300;

/** The runs that count. */
export function cleanRuns(file: RecordedFile): RecordedRun[] {
  return file.runs.filter((run) => (run.lagMax ?? 0) <= LAG_MS_MAX);
}

/** The same, but that counters live in redis: a stalled harness does not spoil the rows of the idle bus. */
export function countedRuns(name: string, file: RecordedFile): readonly RecordedRun[] {
  return name.startsWith('h_bus') ? file.runs : cleanRuns(file);
}

/** Values of a phase over runs, those in which it did not happen left out. */
export function valuesOf(runs: readonly { readonly phases: Phases }[], phase: string): number[] {
  return runs
    .map((run) => run.phases[phase])
    .filter((value): value is number => typeof value === 'number');
}
