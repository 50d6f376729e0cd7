import type { Moment, MomentKind } from '../../../model/protocol/moments/Moment.ts';
import type { TraceEvent } from '../../../model/protocol/Trace.ts';

/** A moment before it is numbered. */
export type Unnumbered = Omit<Moment, 'nth'>;

/**
 * A record of a trace event or an input that later moments depend on. A note never changes, so
 * branches share their notes.
 */
export interface Note {
  /** The event's sequence number or, for an input, that of the next event. It is -1 for a recovery. */
  readonly seq: number;
  readonly atUs: number;
  readonly kind:
    | MomentKind
    | 'stopped'
    | 'started'
    /** A node has cleared its PFAIL, FAIL or SDOWN flag of `node`. */
    | 'cleared'
    /** `node` is a replica that has scheduled an election, or the Sentinel that leads a failover. */
    | 'candidate'
    | 'network'
    /** The clients of the shard `node` begin or cease to get CLUSTERDOWN. */
    | 'blocked'
    | 'unblocked'
    /** The clients of a failed master are served, although those of other shards may not be yet. */
    | 'served'
    /** The terminal `node` has run its typed lines. */
    | 'prompt';
  readonly node: number;
  /** The master that `node` may replace, or the node to which it migrates slots. */
  readonly other?: number;
  /** The shard of which `node` is or was the master. */
  readonly shard?: number;
  /** If `kind` is `served`: the period in which the failed master's clients could not write. */
  readonly outage?: readonly [fromUs: number, toUs: number];
  /** The client instance that had `outage`. Absent if the run has only one instance. */
  readonly instance?: number;
  /** If `kind` is `prompt`: the number of inputs that the run had received. */
  readonly inputs?: number;
  /** If `kind` is `network`: the event that started or healed the partition. */
  readonly event?: TraceEvent;
  /** The input's index in its branch, and the index of the first input of the same action. */
  readonly input?: readonly [index: number, action: number];
  /** Absent if the note is not shown. */
  readonly moment?: Unnumbered;
}
