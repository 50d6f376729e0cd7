/** The data of the Lag tab: each replica's position, and how it can reach its master's. */
import type { NodeIndex } from '../WorldInput.ts';
import type { FullReason } from './FullReason.ts';
import type { FullSyncView, SyncVerdict } from './StreamView.ts';

export interface CatchUpView {
  readonly sources: readonly ReplicationSource[];
  /** The latest syncs, newest first. */
  readonly syncs: readonly SyncRecord[];
}

/** A master, or a replica that has replicas of its own. */
export interface ReplicationSource {
  /** -1 stands for an address at which there is no server. */
  readonly node: NodeIndex;
  readonly isReplica: boolean;
  /** Null if the node is down. */
  readonly stream: SourceStream | null;
  readonly replicas: readonly ReplicaProgress[];
}

export interface SourceStream {
  readonly replId: string;
  /** The previous replication ID, and the last offset that belongs to it. */
  readonly previous: { readonly replId: string; readonly offset: number } | null;
  readonly offset: number;
  /** The number of bytes in the backlog, or null if there is no backlog. */
  readonly heldBytes: number | null;
  /** The value of repl-backlog-size. */
  readonly backlogBytes: number;
  /** The growth of the stream in the last few seconds, or 0 if there are no writes. */
  readonly bytesPerSecond: number;
  /** For a master without connected replicas, the time until repl-backlog-ttl has expired. */
  readonly expiresInUs?: number;
  /** The writes in the backlog, oldest first. Absent if there are too many to draw. */
  readonly writes?: readonly StreamWrite[];
}

export interface StreamWrite {
  /** The offset of the stream before this write. */
  readonly offset: number;
  readonly bytes: number;
  /** Whether the user typed the write in redis-cli. */
  readonly isTyped: boolean;
}

/**
 * A `stalled` connection is open at both ends but carries no data. A `diverged` replica is connected,
 * but has rejected some of its master's writes.
 */
export type ProgressState =
  | 'inSync'
  | 'behind'
  | 'diverged'
  | 'stalled'
  | 'disconnected'
  | 'syncing'
  | 'loading'
  | 'down'
  | 'masterDown';

export type SyncObstacle = 'partition' | 'paused' | 'masterPaused' | 'masterNotReady' | 'failing';

export type PsyncResult = FullReason | 'partial';

export interface ReplicaProgress {
  readonly node: NodeIndex;
  readonly state: ProgressState;
  readonly obstacle: SyncObstacle | null;
  /** The offset of the replica's data or, if it is down, of the snapshot that it would load. */
  readonly offset: number | null;
  readonly lagUs: number;
  /** The master's answer if the replica sent PSYNC now, or null if that is not known. */
  readonly psync: PsyncResult | null;
  /** Null unless the connection is open at both ends. */
  readonly connection: ReplicaConnection | null;
  /** Whether the master has recently closed the connection at the output buffer limit. */
  readonly hasOverflowed: boolean;
  readonly sync: FullSyncView | null;
  /** The offset up to which the replica has this master's stream, or null if it has another history. */
  readonly position: number | null;
  /** The sync with which the present connection began. */
  readonly transfer: SyncTransfer | null;
}

/** The missing writes of a partial resync, or the snapshot of a full sync. */
export interface SyncTransfer {
  readonly result: PsyncResult;
  /** The replica's offset when it sent PSYNC. */
  readonly fromOffset: number;
  /** Null until the size of the snapshot is known. */
  readonly bytes: number | null;
  readonly receivedBytes: number;
  readonly stage: 'waiting' | 'sending' | 'loading' | 'done';
  /** Whether the transfer is running, or happened in the last few seconds. */
  readonly isRecent: boolean;
}

export interface ReplicaConnection {
  readonly outputBytes: number;
  /** The hard limit of the output buffer, or 0 for none. */
  readonly limitBytes: number;
  /** The time until the soft limit closes the connection, or null if the buffer is below it. */
  readonly softLimitInUs: number | null;
  /** The time until repl-timeout closes the connection, if no more data arrives. */
  readonly timeoutInUs: number;
}

export interface SyncRecord {
  readonly atUs: number;
  readonly node: NodeIndex;
  readonly master: NodeIndex;
  readonly result: PsyncResult;
  /** The master keeps these only for as long as the connection lasts. */
  readonly details?: SyncDetails;
}

export interface SyncDetails {
  readonly verdict: SyncVerdict;
  readonly sync: FullSyncView | null;
  readonly forkUs: number;
  readonly outputBytes: number;
}
