/** The data that a node holds, as its card shows it. */
import type { NodeIndex } from './WorldInput.ts';

/** A node with at most this many keys reports them with their values. */
export const FEW_KEYS_MAX = 4;

export interface StoredKey {
  readonly key: string;
  /** The start of a string value, or the type and size of another value, such as `list (3)`. */
  readonly value: string;
}

export interface NodeData {
  readonly node: NodeIndex;
  /** The shard whose data the node holds now, which may differ from the one that it started in. */
  readonly shard: number;
  /** The numbers of unsafe writes that this node acknowledged. */
  readonly atRisk: number;
  readonly lost: number;
  /** The node's keys in order, or null if it has too many or is not running. */
  readonly keys: readonly StoredKey[] | null;
  /**
   * For a node that is not running, whether its data files have all the acknowledged writes that it
   * had when it stopped, lack some of them, have no keys, or do not exist. Null for a running node.
   */
  readonly files: 'complete' | 'older' | 'empty' | 'none' | null;
  /** For a node that is not running, about how many keys its data files have. */
  readonly fileKeys?: number;
  /** The directives whose value from CONFIG SET the running node lost when it restarted, if any. */
  readonly discardedConfig?: readonly string[];
}
