/** The values behind the picture's piles, rings and meters. The views draw them, and compute none. */
import type { NodeIndex } from './WorldInput.ts';
import type { WriteStatus } from './Writes.ts';

/** A pile with more writes than this is drawn as an area. */
export const SQUARES_MAX = 50;

export interface PiledWrite {
  /** Identifies the write within its run, as in `UnsafeWrite`. */
  readonly serial: number;
  readonly ackedAtUs: number;
}

/** Some acknowledged writes. */
export interface Pile {
  readonly count: number;
  /** The writes, oldest first. Of more than `SQUARES_MAX`, only the oldest is listed. */
  readonly writes: readonly PiledWrite[];
  /** The place of the followed write among all `count` writes, or -1. */
  readonly followedAt: number;
}

/**
 * The writes that a replica with a process lacks. If its source has exited, they are only those that
 * are still safe, because the others are in a `NodePile`. Writes that it has rejected come last.
 */
export interface ReplicaPile extends Pile {
  readonly node: NodeIndex;
  readonly source: NodeIndex;
  /**
   * How many of the oldest writes have left the source, and arrive without its help. If the source is
   * killed, they are discarded only if the link is reset or times out before the replica has read them.
   */
  readonly sent: number;
  /** The progress of a running full sync, from 0 to 1, or null. */
  readonly syncShare: number | null;
  /** The source's output buffer for the replica as a share of its lower limit, up to 1. It is 0 without a limit. */
  readonly bufferShare: number;
}

/** Writes that one node acknowledged. `only` are the safe writes of a master that its rival masters lack. */
export interface NodePile extends Pile {
  readonly node: NodeIndex;
  readonly kind: 'atRisk' | 'lost' | 'only';
  /** If some of the writes were already lost before the latest fault, the others. There may be none. */
  readonly recent?: Pile;
}

/** The write that the subscription names or, without one, the latest write that the user typed. */
export interface FollowedWrite extends PiledWrite {
  /** The command, with long arguments shortened. Empty if it is too old to be kept. */
  readonly command: string;
  readonly target: { readonly key: string; readonly slot: number } | null;
  /** The node that acknowledged the write. */
  readonly node: NodeIndex;
  readonly status: WriteStatus;
  readonly isTyped: boolean;
  /** The nodes with a process that have applied the write. */
  readonly holders: readonly NodeIndex[];
}

/** One running node's failure detection state for one peer. A master is chosen before any other peer. */
export interface TimeoutMark {
  readonly node: NodeIndex;
  /** It is -1 if no node has the address that the node watches. */
  readonly peer: NodeIndex;
  /** `suspected` is PFAIL or SDOWN, and `failed` is FAIL or ODOWN. */
  readonly state: 'overdue' | 'suspected' | 'failed';
  readonly setting: 'cluster-node-timeout' | 'down-after-milliseconds' | 'repl-timeout';
  readonly timeoutUs: number;
  /** How long the node has waited, up to `timeoutUs`. */
  readonly waitedUs: number;
}

/** A count that one running node keeps. It has only what that node knows. */
export interface Meter {
  readonly node: NodeIndex;
  /**
   * `reports` counts the masters that suspect a master, and `quorum` the Sentinels that do. `votes`
   * counts the votes for the node. `reach` counts the masters that a master without a majority reaches.
   */
  readonly kind: 'reports' | 'quorum' | 'votes' | 'reach';
  /** The master that is suspected or is to be replaced. For `reach`, it is the node itself. */
  readonly about: NodeIndex;
  /** The nodes that are counted, and the others that could be. A node is -1 if it cannot be named. */
  readonly counted: readonly NodeIndex[];
  readonly others: readonly NodeIndex[];
  readonly needed: number;
  /** The rest and the whole of a candidate's election delay, until it asks for votes. */
  readonly delay?: { readonly leftMs: number; readonly wholeMs: number };
}

/** The latest question of one instance of the clients to the Sentinels about one master. */
export interface SentinelLookup {
  readonly instance: number;
  /** The Sentinel that the clients are asking now, or else the last one that answered. */
  readonly sentinel: NodeIndex;
  /** The node that its answer named, or -1 before an answer and after a failed role check. */
  readonly answer: NodeIndex;
  /** Whether the clients are looking for the master now. */
  readonly isActive: boolean;
}

/** Several nodes that are failing or suspected at the same time, of which the picture follows one. */
export interface Suspicions {
  /** The suspect that all timeouts and all counts of reports are about. */
  readonly subject: NodeIndex;
  /** The suspected masters, and the other suspected nodes. Each list is in the order of the nodes. */
  readonly masters: readonly NodeIndex[];
  readonly replicas: readonly NodeIndex[];
}

/** In a large cluster, the lists cover only `shard` and the shards of the subscription's `alsoWritesOf`. */
export interface Marks {
  /** The shard of the node in the subscription's `writesOf`. */
  readonly shard: number;
  /** One entry for each replica that has a process and knows its source, even if it lacks nothing. */
  readonly replicas: readonly ReplicaPile[];
  /** None of these piles is empty. */
  readonly piles: readonly NodePile[];
  readonly followed: FollowedWrite | null;
  /** At most one for each node. */
  readonly timeouts: readonly TimeoutMark[];
  /** At most one for each node. */
  readonly meters: readonly Meter[];
  readonly lookups: readonly SentinelLookup[];
  /** Absent with fewer than two suspects, and in a large cluster. */
  readonly suspicions?: Suspicions;
}
