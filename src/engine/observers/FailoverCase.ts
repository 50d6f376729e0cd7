/** What the trace has told of one time that a master was lost. */
import type { TraceEvent } from '../../protocol/Trace.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import { num } from './faultScene.ts';

/** One replica's attempt to be elected. */
export interface Attempt {
  readonly candidate: NodeIndex;
  readonly scheduled: TraceEvent;
  delayMs: number;
  rank: number;
  started: TraceEvent | null;
  votes: number;
  votesNeeded: number;
  /** The latest refusal of a vote. */
  denial: TraceEvent | null;
}

export interface FailoverCase {
  readonly id: number;
  readonly master: NodeIndex;
  readonly fault: TraceEvent;
  firstPfail: TraceEvent | null;
  /** How many of those that found out themselves have each node-timeout, ms. */
  readonly timeoutsMs: Map<number, number>;
  /** Observers that hold PFAIL or FAIL now. */
  readonly suspecting: Set<NodeIndex>;
  fail: TraceEvent | null;
  readonly attempts: Attempt[];
  won: TraceEvent | null;
  /** The winner acted on CLUSTER FAILOVER. */
  isForced: boolean;
  /** Last node that accepted the winner, and when all live ones had. */
  lastAccepted: TraceEvent | null;
  readonly accepted: Set<NodeIndex>;
  spread: TraceEvent | null;
  recovered: TraceEvent | null;
  returned: TraceEvent | null;
}

export function newCase(master: NodeIndex, fault: TraceEvent): FailoverCase {
  return {
    id: fault.seq,
    master,
    fault,
    firstPfail: null,
    timeoutsMs: new Map(),
    suspecting: new Set(),
    fail: null,
    attempts: [],
    won: null,
    isForced: false,
    lastAccepted: null,
    accepted: new Set(),
    spread: null,
    recovered: null,
    returned: null,
  };
}

/** @param event its `failover.scheduled` */
export function newAttempt(event: TraceEvent): Attempt {
  return {
    candidate: event.node,
    scheduled: event,
    delayMs: num(event, 'delayMs'),
    rank: num(event, 'rank'),
    started: null,
    votes: 0,
    votesNeeded: 0,
    denial: null,
  };
}
