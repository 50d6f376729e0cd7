import type { FailoverPhases } from '../../protocol/Summary.ts';
import { isMasterUp, isOut, type StoryNode } from './storyNodes.ts';

/**
 * Returns the failover to describe: the last one that is still waiting or, if there is none, the
 * one that ended last.
 */
export function currentFailover(failovers: readonly FailoverPhases[]): FailoverPhases | null {
  const waiting = failovers.findLast((one) => one.waitingFor !== null);
  return waiting ?? failovers.toSorted((a, b) => endOf(a) - endOf(b)).at(-1) ?? null;
}

/**
 * Like `currentFailover`, but returns null if the outcome has since been undone: the winner is no
 * longer a running master, and the old master has not become a replica.
 */
export function failoverToReport(
  failovers: readonly FailoverPhases[],
  nodes: readonly StoryNode[],
): FailoverPhases | null {
  const last = currentFailover(failovers);
  if (last?.outcome !== 'won' || last.waitingFor !== null) return last;
  const [master, winner] = [nodes[last.master], nodes[last.winner]];
  const hasRejoined = master !== undefined && !master.isMaster && !isOut(master.state);
  return hasRejoined || winner === undefined || isMasterUp(winner) ? last : null;
}

/** Event sequence numbers are in time order, so the last one serves as the end time. */
function endOf({ chain }: FailoverPhases): number {
  return chain.at(-1) ?? -1;
}
