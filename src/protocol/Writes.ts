/** Acknowledged writes and their statuses, which `engine/ledger/WriteClassifier.ts` defines. */
import type { NodeIndex } from './WorldInput.ts';

export type WriteStatus = 'safe' | 'atRisk' | 'lost';

export const WRITE_LOSS_REASONS = [
  'asyncReplication', // W1: the master died before the write reached the promoted replica
  'minorityMaster', // W2: accepted on the losing side of a partition
  'promotedByHand', // accepted by the old master after REPLICAOF NO ONE had promoted another node
  'replacedMaster', // accepted by a master that the Sentinels had replaced but not yet reconfigured
  'resumedMaster', // W3: accepted by a master that was replaced while it was paused
  'isolatedRestart', // W4: accepted after a restart by a master that had been replaced
  'emptyRestart', // W5: the master came back without its data
  'notOnDisk', // the master's append-only file lacked the newest writes
  'notPersisted', // the last node that had the write is down, and the write is in no file
  'staleVote', // W8: a replica won with votes from an earlier election
  'neverSynced', // a replica that had never synced with its master was promoted
  'behindCopy', // a replica that had missed the write while it was down was promoted
  'slotSteal', // W9: another master took the slot without its keys
  'clustersMet', // accepted by a master that lost its slots when two clusters merged
  'overwrittenByOlder', // MIGRATE replaced the key by a value that lacks the write
  'replicaWrite', // accepted by a writable replica, which does not propagate its own writes
  'unexplained', // the ledger found no reason, which indicates a bug in the simulator
] as const;

export type WriteLossReason = (typeof WRITE_LOSS_REASONS)[number];

/** A write by an external client that has been acknowledged. */
export interface AckedWrite {
  /** Identifies the write within its run. */
  readonly serial: number;
  /** The command's first key or, for a script, the first key that it changed. */
  readonly key: string;
  readonly argv: readonly string[];
}

export interface UnsafeWrite {
  readonly serial: number;
  /** The node that acknowledged the write. */
  readonly node: NodeIndex;
  /** When the write was executed, in virtual ms. */
  readonly atMs: number;
  /** Why the write was lost, or null if it is only at risk. */
  readonly reason: WriteLossReason | null;
}

/** Writes that one node acknowledged in one role, and that are all at risk or all lost for the same reason. */
export interface UnsafeGroup {
  readonly node: NodeIndex;
  /** The shard of the writes, as in the trace event `write.lost`. */
  readonly shard: number;
  /** Why the writes were lost, or null if they are only at risk. */
  readonly reason: WriteLossReason | null;
  readonly writes: number;
  /** When the first and last writes were executed, in virtual ms. */
  readonly firstMs: number;
  readonly lastMs: number;
  /** How and when the node left that role, or null if it still has it. */
  readonly roleEnd: { readonly how: 'died' | 'demoted' | 'promoted'; readonly atMs: number } | null;
  /** The running master for the writes' keys, or -1 if there is none. */
  readonly master: NodeIndex;
  /**
   * A node that still has all the writes. Null if they are lost or in transit, or if their keys
   * have migrated.
   */
  readonly holder: { readonly node: NodeIndex; readonly medium: 'memory' | 'file' } | null;
}
