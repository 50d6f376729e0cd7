/** The types of `forEachFault`. docs/testing.md describes each fault. */

export type FaultName =
  | 'crash'
  | 'crash-with-lag'
  | 'hang'
  | 'partition'
  | 'lost-reply'
  | 'empty-restart'
  | 'planned-failover'
  | 'slot-migration'
  | 'sentinel-failover'
  | 'split-clients';

export interface FaultOptions {
  /**
   * Also strikes each distinct write of the work, at most ten, and adds the faults `sentinel-failover`
   * and `split-clients`. It also tests the ten seconds in which an old master that has returned accepts
   * writes. Default: false.
   */
  readonly thorough?: boolean | undefined;
  /** The faults to run, after the run without a fault. Default: the usual ones that apply to the deployment. */
  readonly only?: readonly FaultName[] | undefined;
  /** The faults under which the test may fail. They still run, and must still strike. */
  readonly accept?: readonly FaultName[] | undefined;
  /**
   * The command at which the faults strike, such as `{ command: 'SET', key: 'order:#', nth: 3 }`, where
   * `#` stands for a number or a random ID. By default, it is the work's first write. A fault that follows
   * the command prefers the first non-idempotent write.
   */
  readonly at?:
    | {
        readonly command?: string | undefined;
        readonly key?: string | undefined;
        readonly nth?: number | undefined;
      }
    | undefined;
  /**
   * The longest time for which a node stays down, frozen or partitioned. Within it, every client must
   * reach the new master. Default: the deployment's failure timeout plus 10000, or 3000 if the node
   * cannot be replaced.
   */
  readonly holdMs?: number | undefined;
  /** The folder in which each failed run is saved as a file, instead of a printed link. The files have placeholders for passwords. */
  readonly replayDir?: string | undefined;
  /**
   * The real time after which a run counts as hung, without the time in which the fault is held and
   * repaired. Default: 30000 without a fault, and then 10000 plus twice the time of that run.
   */
  readonly timeoutMs?: number | undefined;
}

export interface FaultTestRun<W> {
  readonly world: W;
  readonly fault: FaultName | 'none';
  /**
   * Runs `work`, and injects the fault at one of its commands. Once the fault has been repaired, the
   * deployment has settled and `work` has finished, it resolves or rejects as `work` did.
   */
  readonly during: <T>(work: () => T) => Promise<Awaited<T>>;
  /**
   * Registers a function that closes a client. These functions run in reverse order before the world is
   * closed, even if the test has failed or hung.
   */
  readonly cleanup: (close: () => unknown) => void;
}

/** The client's command at which a fault struck. */
export interface StruckCommand {
  /** The name of the command in upper case, and its first key. */
  command: string;
  key: string | null;
  /** The name, such as `A`, and the port of the node to which it was sent. */
  node: string;
  port: number;
}

/** What a fault did to the clients, whether or not the test noticed. */
export interface FaultEffects {
  /** The number of acknowledged writes that were lost, and the first 100 keys that they had changed. */
  lostWrites: number;
  lostKeys: string[];
  /** The longest time from a command's first attempt to its reply, without the commands that block on purpose. */
  longestWaitMs: number;
}

export interface FaultResult extends FaultEffects {
  name: FaultName | 'none';
  /** A fault is `not run` if the test has failed without a fault. */
  result: 'passed' | 'failed' | 'accepted' | 'never struck' | 'not run';
  struckAt: StruckCommand | null;
  /** True if the master had replicas, but was back before one of them had replaced it. */
  isFailoverMissing: boolean;
}

export interface FaultFailure {
  name: FaultName | 'none';
  /** The test's own error, or Slotscope's error if the test hung or the fault never struck. */
  error: unknown;
  /** Sentences about the fault, the lost writes, the clients' reaction and what to change. */
  cause: string;
  /** A URL that replays the run, with placeholders for passwords. It is null if the run is too long, or cannot be replayed with placeholders. */
  link: string | null;
}

export interface FaultReport {
  /** The results as text, and what was not tried. It has no ports or exact times, so that two reports can be compared. */
  table: string;
  results: FaultResult[];
  /** The failures under accepted faults. */
  accepted: FaultFailure[];
}

/** The error with which `forEachFault` rejects. Its message has the table and every failure. */
export interface FaultsError extends Error, FaultReport {
  failures: FaultFailure[];
}

export type CommandKind = 'non-idempotent-write' | 'any-write' | 'any-command';

/** A kind of write: a command, and its first key with `#` for each number or random ID. */
export interface DistinctWrite {
  command: string;
  key: string | null;
}

/** The reply to `JSON FAULT-END` on the control port. */
export interface FaultOutcome extends FaultEffects {
  name: FaultName | 'none';
  /** Null if the fault never struck, which is no pass. */
  struckAt: StruckCommand | null;
  cause: string;
  /** Set if a client stayed with a dead or frozen master until the repair, which is a failure. */
  hang: string | null;
  /** What a pass does not show, such as `no client on the other side`. */
  remarks: readonly string[];
  isFailoverMissing: boolean;
  /** The most specific kind of command that the work had executed, as a value for `AT`. */
  kind: CommandKind | null;
  /** The first 100 distinct writes that the work had executed, as values for `AT` and `KEY`. */
  writes: DistinctWrite[];
}
