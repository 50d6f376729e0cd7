import type { FailoverAnatomy } from '../../protocol/Summary.ts';
import { isMasterUp, isOut, type StoryNode } from './storyNodes.ts';

/** The failover to speak of: the last that still waits for something, else the one that ended last. */
export function currentFailover(failovers: readonly FailoverAnatomy[]): FailoverAnatomy | null {
  const waiting = failovers.findLast((one) => one.waitingFor !== null);
  return waiting ?? failovers.toSorted((a, b) => endOf(a) - endOf(b)).at(-1) ?? null;
}

/**
 * The same, unless its outcome has been undone since: the winner is no running master any more, and the master that
 * it replaced has not become a replica.
 */
export function failoverToTell(
  failovers: readonly FailoverAnatomy[],
  nodes: readonly StoryNode[],
): FailoverAnatomy | null {
  const last = currentFailover(failovers);
  if (last?.outcome !== 'won' || last.waitingFor !== null) return last;
  const [master, winner] = [nodes[last.master], nodes[last.winner]];
  const hasRejoined = master !== undefined && !master.isMaster && !isOut(master.state);
  return hasRejoined || winner === undefined || isMasterUp(winner) ? last : null;
}

/** Events are numbered in the order of time. */
function endOf({ chain }: FailoverAnatomy): number {
  return chain.at(-1) ?? -1;
}
