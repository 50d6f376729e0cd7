/** Acknowledged writes and their statuses, which `engine/ledger/WriteClassifier.ts` defines. */
import type { NodeIndex } from './WorldInput.ts';

export type WriteStatus = 'safe' | 'atRisk' | 'lost';

export const WRITE_LOSS_REASONS = [
  'asyncReplication', // W1: the master died before the stream reached its successor
  'minorityMaster', // W2: accepted on the losing side of a partition
  'promotedByHand', // accepted by the old master after REPLICAOF NO ONE had promoted another node
  'replacedMaster', // accepted by a master that the Sentinels had replaced, until they made it a replica
  'resumedMaster', // W3: accepted by a master that was replaced while it was paused
  'isolatedRestart', // W4: accepted after a restart by a master that had been replaced
  'emptyRestart', // W5: the master came back without its data
  'notOnDisk', // the master's append-only file lacked the newest writes
  'notPersisted', // the last node that held it is down, and no file has it
  'staleVote', // W8
  'neverSynced', // a replica that never had its master's data became the master
  'behindCopy', // a replica that had been down meanwhile became the master
  'slotSteal', // W9: another master took the slot without its keys
  'clustersMet', // accepted by a master of the cluster that lost when two clusters met
  'overwrittenByOlder', // MIGRATE replaced the key by a value that lacks the write
  'replicaWrite', // accepted by a writable replica, which does not propagate its own writes
  'unexplained', // the ledger found no reason, which is a bug of the simulator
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
  /** Null if the write is at risk rather than lost. */
  readonly reason: WriteLossReason | null;
}

/** Writes that one node acknowledged in one role, and that are all at risk or all lost for the same reason. */
export interface UnsafeGroup {
  readonly node: NodeIndex;
  /** As in the trace event `write.lost`. */
  readonly shard: number;
  /** Null if the writes are at risk rather than lost. */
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
