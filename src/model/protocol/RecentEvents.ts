/** The latest changes of a run, from which the headline finds the latest incident. Times are virtual µs. */
import type { NodeIndex } from './WorldInput.ts';
import type { WriteLossReason } from './Writes.ts';

/** The last time that a node stopped, paused, started, resumed or changed its role. */
export interface NodeChange {
  readonly node: NodeIndex;
  readonly atUs: number;
}

/** Acknowledged writes that a running master was found to lack. */
export interface ReportedLoss {
  readonly atUs: number;
  readonly writes: number;
  readonly reason: WriteLossReason;
  /** The shard of these writes, or -1 if slots have moved between shards. */
  readonly shard: number;
  /** The earliest time at which these writes may have been lost. */
  readonly earliestUs: number;
}

/** Keys that `source` deleted, because CLUSTER SETSLOT … NODE on `target` took their slots from it. */
export interface EarlyAssignment {
  readonly source: NodeIndex;
  readonly target: NodeIndex;
  readonly keys: number;
}

/** The last node that CLUSTER FORGET removed from another node's table. */
export interface ForgottenNode {
  readonly node: NodeIndex;
  /** The nodes that have forgotten it, and have not learned of it again. */
  readonly unknownTo: readonly NodeIndex[];
  /** The nodes that had forgotten it, and then learned of it through gossip. */
  readonly relearnedBy: readonly NodeIndex[];
  readonly changedAtUs: number;
}

export interface RecentEvents {
  readonly forgotten?: ForgottenNode;
  /** The total for the last pair of nodes to which that happened. Absent if it never has. */
  readonly earlyAssignment?: EarlyAssignment;
  /** The nodes that changed last, oldest first, with one entry for each. */
  readonly changes: readonly NodeChange[];
  /** The last time that a node was restarted or resumed or a network fault was healed, or -1. */
  readonly repairedAtUs: number;
  /** The latest losses, oldest first, and the number of writes in all earlier ones. */
  readonly losses: readonly ReportedLoss[];
  readonly lostEarlier: number;
  /** The first change since all losses were last known to be reported, or -1 if there is none. */
  readonly unsettledSinceUs: number;
}
