/** The last acknowledged writes of one shard, and which of its nodes have them. */
import type { NodeIndex } from './WorldInput.ts';
import type { WriteStatus } from './Writes.ts';

/** The number of cells in a row, counting each gap as one. */
export const CELLS_PER_ROW = 9;
/** The number of those cells that are before the fork, if the histories differ. */
export const SHARED_CELLS = 3;

export interface WriteCell {
  /** Identifies the write within its run, as in `UnsafeWrite`. */
  readonly serial: number;
  /** Counts the writes that the shard has executed, including those that got no reply. */
  readonly number: number;
  readonly ackedAtUs: number;
  /** The command, with long arguments shortened. Empty if it is too old to be kept. */
  readonly command: string;
  readonly status: WriteStatus;
  /** Whether the command was typed in redis-cli. */
  readonly isTyped: boolean;
  /**
   * Whether the row's node has applied the write or, if it is down, had when it exited. A later write
   * or a slot migration may have removed the value.
   */
  readonly isHeld: boolean;
  /** Whether acknowledged writes are left out between the previous cell and this one. */
  readonly followsGap: boolean;
}

export interface UnsafeCounts {
  readonly atRisk: number;
  readonly lost: number;
}

/** A row shows the node's own history or, if it is a replica that is behind, the one that it follows. */
export interface WriteRow extends UnsafeCounts {
  readonly node: NodeIndex;
  /**
   * `discarded` is data that the node had before a restart or a full sync. `local` is the writes
   * that a writable replica accepted itself.
   */
  readonly kind: 'master' | 'replica' | 'down' | 'discarded' | 'local';
  /** The last writes before the fork. Empty if there is no fork. */
  readonly shared: readonly WriteCell[];
  /** The writes after the fork, or the last writes if there is no fork. */
  readonly cells: readonly WriteCell[];
  /** The number of acknowledged writes that the node has after the fork. */
  readonly added: number;
  /** The number of acknowledged writes of the row's history that the node lacks. */
  readonly missing: number;
}

export interface LastWrites {
  readonly shard: number;
  readonly rows: readonly WriteRow[];
  /** The shard's unsafe writes that belong to no row. */
  readonly omitted: UnsafeCounts;
  /** The latest acknowledged write that was typed in redis-cli on any shard, or null. */
  readonly typed: { readonly serial: number; readonly node: NodeIndex } | null;
}
