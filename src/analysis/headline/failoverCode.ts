/** Chooses the headline for a running, blocked or finished failover. */
import type { Availability } from '../../protocol/Availability.ts';
import { ENDED } from '../../protocol/Frame.ts';
import type { ClusterFailover, FailoverPhases } from '../../protocol/Summary.ts';
import { outageDuringUs } from '../outcome.ts';
import type { HeadlineCode } from './HeadlineCode.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';
import { FATAL_FAULTS, isOut, type HeadlineNode } from './headlineNodes.ts';
import { sentinelCode } from './sentinelHeadline.ts';

/** @param isRefusing whether the master is running but rejects writes */
export function codeOfFailover(
  failover: FailoverPhases,
  { nodes, summary }: HeadlineFacts,
  isRefusing: boolean,
): HeadlineCode {
  if (failover.by === 'sentinels') {
    const known = sentinelCode(failover, nodes[failover.master], isRefusing);
    if (known !== null) return known;
  } else if (failover.waitingFor !== null) {
    const { kind } = failover.waitingFor;
    return kind === 'pfail'
      ? UNNOTICED[silenceOf(failover, nodes, summary.availability)]
      : codeOfWait(failover, kind);
  }
  if (failover.outcome !== 'won') return 'returned';
  const master = nodes[failover.master];
  if (master !== undefined && !isOut(master.state)) return codeOfReturned(master);
  return outageDuringUs(summary, failover) === null ? 'won' : 'replaced';
}

/**
 * Returns the headline for an old master that has been replaced but is running. If it is
 * partitioned, it has normally stopped serving clients by now, because it does so at about the time
 * that the other nodes mark it PFAIL.
 */
function codeOfReturned({ isMaster, isClusterOk, slots }: HeadlineNode): HeadlineCode {
  if (!isMaster) return 'rejoined';
  // A replaced master without slots must have restarted without its files. With its files, it would
  // still claim its slots until it learned of the failover.
  if (slots === 0) return 'emptied';
  return isClusterOk ? 'split' : 'minority';
}

type WaitKind = NonNullable<ClusterFailover['waitingFor']>['kind'];

const UNNOTICED = {
  dead: 'deadUnnoticed',
  cut: 'cutUnnoticed',
  silent: 'silentUnnoticed',
} as const;

function codeOfWait(
  { faultKind, waitingFor }: ClusterFailover,
  kind: Exclude<WaitKind, 'pfail'>,
): HeadlineCode {
  const isRefused = waitingFor !== null && waitingFor.denial !== null;
  if (kind === 'agreement') return faultKind === 'node.busy' ? 'suspectedBusy' : 'suspected';
  if (kind === 'schedule') return 'failed';
  if (kind === 'votes' && isRefused) return 'votesRefused';
  if (kind === 'blocked' && waitingFor?.syncProblem) return 'neverSynced';
  return kind;
}

/**
 * Returns why a master is unresponsive, for the headline that is shown before any node suspects a
 * failure. The master's current state is checked as well as the original fault, because a
 * partitioned master may since have been killed.
 */
function silenceOf(
  { faultKind, master }: ClusterFailover,
  nodes: readonly HeadlineNode[],
  { writes }: Availability,
): keyof typeof UNNOTICED {
  if (FATAL_FAULTS.has(faultKind) || ENDED.includes(nodes[master]?.state)) return 'dead';
  const acceptsWrites = writes.every(({ node }) => node !== master);
  return faultKind === 'fault.cut' && acceptsWrites ? 'cut' : 'silent';
}
