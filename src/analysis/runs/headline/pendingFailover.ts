/** Says what a pending failover is waiting for. */
import { failoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import { ENDED } from '../../../model/protocol/Frame.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type {
  ClusterFailover,
  FailoverPhases,
  SentinelFailover,
} from '../../../model/protocol/failover/Failover.ts';
import { obstacleOf } from '../../../model/protocol/failover/Obstacle.ts';
import { isPartitioned } from '../../../model/protocol/network/Reachability.ts';
import { isFullyAvailable } from './downtime.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';
import { isPaused, isUp, type HeadlineNode } from './headlineNodes.ts';
import type { StatementPair, WaitStatement, WaitStep } from './Statement.ts';
import { unsafeWritesStatement } from './writesStatement.ts';
import { acceptsWrites } from '../ownership.ts';

export function pendingFailovers(summary: Pick<RunSummary, 'episodes'>): readonly FailoverPhases[] {
  return failoversOf(summary).filter(({ waitingFor }) => waitingFor !== null);
}

/** The pending failover of the node that the picture follows among several suspects. */
export function followedFailover(
  summary: Pick<RunSummary, 'episodes' | 'marks'>,
): FailoverPhases | undefined {
  const subject = summary.marks?.suspicions?.subject;
  return pendingFailovers(summary).findLast(({ master }) => master === subject);
}

/** Whether a pending failover will not succeed soon by itself. */
export function isBlocked(failover: FailoverPhases): boolean {
  return obstacleOf(failover) !== null;
}

/** Describes a failover that is pending although there is no outage, as behind a network partition. */
export function describePendingFailover(facts: HeadlineFacts): StatementPair | null {
  const { summary } = facts;
  const failover = followedFailover(summary) ?? pendingFailovers(summary).at(-1);
  if (failover === undefined) return null;
  const { master } = failover;
  const wait = waitStatement(facts, failover);
  const { sides, faults } = summary.reachability;
  const cut = (sides.length > 0 ? [] : faults).findLast(
    ({ kind, from, to }) => kind === 'cut' && to.length > 0 && [...from, ...to].includes(master),
  );
  return isPartitioned(summary.reachability, master) &&
    acceptsWrites(summary, master) &&
    isFullyAvailable(summary.availability)
    ? { lead: { kind: 'partitionedMaster', master, ...(cut && { cut }) }, support: wait }
    : { lead: wait, support: unsafeWritesStatement(facts, failover.faultAtUs) };
}

export function waitStatement(
  { summary, nodes }: HeadlineFacts,
  failover: FailoverPhases,
): WaitStatement {
  const stepOf = (one: FailoverPhases): WaitStep => currentStep(one, nodes[one.master]);
  const step = stepOf(failover);
  const isAlike = (one: FailoverPhases): boolean =>
    stepOf(one) === step &&
    one.waitingFor?.have === failover.waitingFor?.have &&
    isMasterBack(one) === isMasterBack(failover);
  const isShared = step === 'noMajority' || step === 'noReplica' || step === 'timeoutDown';
  const alike = isShared ? pendingFailovers(summary).filter(isAlike) : [failover];
  const masters = [...new Set(alike.map(({ master }) => master))].toSorted((a, b) => a - b);
  return { kind: 'wait', step, failover, masters };
}

function isMasterBack({ by, waitingFor }: FailoverPhases): boolean {
  return by === 'cluster' && waitingFor?.isMasterUp === true;
}

function currentStep(failover: FailoverPhases, master: HeadlineNode | undefined): WaitStep {
  if (failover.waitingFor?.block === 'noAuthPass' && isUp(master?.state ?? -1))
    return 'wronglyDown';
  return (
    obstacleOf(failover) ??
    (failover.by === 'cluster' ? clusterStep(failover, master) : sentinelStep(failover, master))
  );
}

/** The master's present state counts, because a later fault may have followed the first one. */
function timeoutStep(master: HeadlineNode | undefined): WaitStep {
  if (ENDED.includes(master?.state)) return 'timeoutDown';
  return isPaused(master) ? 'timeoutPaused' : 'timeoutSilent';
}

function clusterStep(
  { waitingFor, faultKind }: ClusterFailover,
  master: HeadlineNode | undefined,
): WaitStep {
  if (waitingFor === null || waitingFor.kind === 'pfail') return timeoutStep(master);
  const { kind, denial } = waitingFor;
  if (kind === 'agreement' && faultKind === 'node.busy' && isUp(master?.state ?? -1))
    return 'agreementBusy';
  return kind === 'votes' && denial !== null ? 'votesRefused' : kind;
}

function sentinelStep(
  { waitingFor, isForced }: SentinelFailover,
  master: HeadlineNode | undefined,
): WaitStep {
  switch (waitingFor?.kind) {
    case 'odown':
      return 'quorum';
    case 'votes':
      // SENTINEL FAILOVER needs no votes.
      return isForced ? 'promoting' : 'electing';
    case 'choice':
    case 'promotion':
      return 'promoting';
    default:
      return timeoutStep(master);
  }
}
