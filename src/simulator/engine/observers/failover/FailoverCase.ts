/** The trace events that belong to one failure of a master. */
import type { CandidacyObstacle } from '../../../../model/protocol/failover/Race.ts';
import type { TraceEvent } from '../../../../model/protocol/Trace.ts';
import type { NodeIndex } from '../../../../model/protocol/WorldInput.ts';
import type { Ranks } from '../../cluster/failover/electionDelay.ts';
import { num } from '../causes/activeFaults.ts';

/** One replica's attempt to be elected. */
export interface ElectionAttempt {
  readonly candidate: NodeIndex;
  readonly scheduled: TraceEvent;
  delayMs: number;
  rank: number;
  masterRank: number;
  /** The candidate's replication offset. */
  readonly offset: number;
  /** The worst ranks that the candidate has had during this attempt. */
  worst: Ranks;
  /** Whether the candidate skipped the rest of its delay, because it is the best replica. */
  isImmediate: boolean;
  started: TraceEvent | null;
  votes: number;
  votesNeeded: number;
  /** The latest denied vote. */
  denial: TraceEvent | null;
}

export interface FailoverCase {
  readonly id: number;
  readonly master: NodeIndex;
  readonly fault: TraceEvent;
  firstPfail: TraceEvent | null;
  /**
   * For each node timeout in ms, how many nodes with that timeout detected the failure themselves.
   */
  readonly timeoutsMs: Map<number, number>;
  /** The nodes that currently flag the master as PFAIL or FAIL. */
  readonly suspecting: Set<NodeIndex>;
  /** The suspecting nodes that were restarted or resumed with their flag while the master was running. */
  readonly outdated: Set<NodeIndex>;
  fail: TraceEvent | null;
  readonly attempts: ElectionAttempt[];
  /** The reason that each replica has given for holding no election. */
  readonly blocks: Map<NodeIndex, CandidacyObstacle>;
  /** The master's replicas that were not running when the election was won. */
  stoppedAtWin: readonly NodeIndex[];
  won: TraceEvent | null;
  /**
   * `lastAccepted` is the latest event in which a node accepted the election's winner as the new
   * master. `spread` is the event in which the last running node accepted it.
   */
  lastAccepted: TraceEvent | null;
  readonly accepted: Set<NodeIndex>;
  spread: TraceEvent | null;
  recovered: TraceEvent | null;
  returned: TraceEvent | null;
  /** The latest event in which the master came back or a node cleared its flag. */
  lastResponse: TraceEvent | null;
}

export function newCase(master: NodeIndex, fault: TraceEvent): FailoverCase {
  return {
    id: fault.seq,
    master,
    fault,
    firstPfail: null,
    timeoutsMs: new Map(),
    suspecting: new Set(),
    outdated: new Set(),
    fail: null,
    attempts: [],
    blocks: new Map(),
    stoppedAtWin: [],
    won: null,
    lastAccepted: null,
    accepted: new Set(),
    spread: null,
    recovered: null,
    returned: null,
    lastResponse: null,
  };
}

/**
 * Creates the record of a replica's election attempt.
 *
 * @param event the attempt's `failover.scheduled` event
 */
export function newAttempt(event: TraceEvent): ElectionAttempt {
  const ranks = ranksIn(event);
  return {
    candidate: event.node,
    scheduled: event,
    delayMs: num(event, 'delayMs'),
    ...ranks,
    offset: num(event, 'offset'),
    worst: ranks,
    isImmediate: event.facts['isImmediate'] === 1,
    started: null,
    votes: 0,
    votesNeeded: 0,
    denial: null,
  };
}

/** Applies a `failover.rankRaised` or `failover.rescheduled` event to an attempt. */
export function reviseAttempt(attempt: ElectionAttempt, event: TraceEvent): void {
  const { rank, masterRank } = Object.assign(attempt, ranksIn(event));
  const { worst } = attempt;
  attempt.worst = {
    rank: Math.max(worst.rank, rank),
    masterRank: Math.max(worst.masterRank, masterRank),
  };
  attempt.isImmediate = event.facts['isImmediate'] === 1;
  attempt.delayMs =
    event.kind === 'failover.rankRaised'
      ? attempt.delayMs + num(event, 'addedMs')
      : num(event, 'delayMs');
}

function ranksIn(event: TraceEvent): Ranks {
  return { rank: num(event, 'rank'), masterRank: Math.max(0, num(event, 'masterRank')) };
}

/** Whether the master was marked FAIL because another node ID answered at its address. */
export function isReplaced({ fail }: FailoverCase): boolean {
  return fail?.facts['via'] === 'newId';
}

export function notePfail(one: FailoverCase, event: TraceEvent): void {
  one.suspecting.add(event.node);
  const timeoutMs = num(event, 'timeoutMs');
  one.timeoutsMs.set(timeoutMs, (one.timeoutsMs.get(timeoutMs) ?? 0) + 1);
  one.firstPfail ??= event;
}
