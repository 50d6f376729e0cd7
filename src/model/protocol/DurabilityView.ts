/** The data of the Persistence tab. Every count is a number of acknowledged writes. */
import type { NodeIndex } from './WorldInput.ts';

/** The last three are the AOF's values of `appendfsync`. */
export const PERSISTENCE_METHODS = ['off', 'snapshots', 'no', 'everysec', 'always'] as const;
export type PersistenceMethod = (typeof PERSISTENCE_METHODS)[number];

export interface DurabilityView {
  readonly node: NodeIndex;
  readonly hasPower: boolean;
  readonly isDiskFull: boolean;
  /** The writes in the node's memory or, if it is down, those that it had when it exited. */
  readonly writes: number;
  /** Whether the write log has dropped its oldest writes, so that `writes` is a lower bound. */
  readonly hasOlderWrites: boolean;
  readonly notInCache: number;
  readonly notOnDisk: number;
  /** Whether the configuration file, which a restart reads, enables the AOF. */
  readonly restartsWithAof: boolean;
  /** For a node that is down, this is the result of a restart. */
  readonly afterCrash: KeptWrites;
  readonly afterPowerFailure: KeptWrites;
  /** Null if the node is down. */
  readonly process: PersistingProcess | null;
  readonly replicas: readonly ReplicaCopy[];
  readonly files: readonly DataFileView[];
}

/** The data that a restart loads. It is `empty` without a file, and `unknown` if the start may fail. */
export type KeptWrites =
  | { readonly kind: 'loaded' | 'empty'; readonly missing: number }
  | { readonly kind: 'unknown' | 'refused' | 'firstAof' };

export interface PersistingProcess {
  readonly method: PersistenceMethod;
  readonly hasSaveRules: boolean;
  readonly activity: 'loading' | 'snapshot' | 'rewrite' | 'firstAof' | null;
  /** The time until a save rule applies without further writes, or null if none will. */
  readonly snapshotInUs: number | null;
  /** The extra latency of each fsync on a slow disk. */
  readonly addedSyncUs: number;
  /** Whether `no-appendfsync-on-rewrite` applies now. */
  readonly isFsyncSuspended: boolean;
  /** Null if the process is paused, or if the run is too large to try a shutdown in a copy. */
  readonly afterShutdown: KeptWrites | null;
  /** A replica's master, or -1. */
  readonly master: NodeIndex;
  /** The master's writes that a replica has not applied. */
  readonly behind: number;
  /** Whether a replica's master has a process, and all of the replica's writes. */
  readonly isCoveredByMaster: boolean;
}

/** The writes of the described node that one of its replicas has. */
export interface ReplicaCopy {
  readonly node: NodeIndex;
  readonly missing: number;
  readonly afterPowerFailure: KeptWrites;
}

export interface DataFileView {
  /** The path within the node's directory. */
  readonly path: string;
  readonly bytes: number;
  readonly writtenUs: number;
}
