/** Finds the candidate that leads or has won an election, and the reason why it precedes its closest rival. */
import type { ClusterFailover } from '../../model/protocol/failover/Failover.ts';
import { dueUs, type Candidacy } from '../../model/protocol/failover/Race.ts';

export type RaceReason =
  /** No other replica is a candidate. */
  | 'only'
  /** The rival asked earlier, and has not won. */
  | 'votes'
  | 'immediate'
  /** The rival has a worse rank, and a lower offset. */
  | 'offset'
  /** The rival has a worse rank, although its offset is not lower. */
  | 'rank'
  | 'random'
  /** The leader's delay is shorter for another reason, such as its settings. */
  | 'shorter'
  /** The leader's earlier start counts for more than the difference between the delays. */
  | 'earlier'
  /** The rival's delay ended no later, but the leader reached its cron tick first. */
  | 'tick';

export interface RaceVerdict {
  readonly stage: 'waits' | 'asked' | 'won';
  readonly leader: Candidacy;
  readonly rival: Candidacy | undefined;
  readonly reason: RaceReason;
}

/** @returns null if no candidate leads, or if the failover ended without an election's winner */
export function explainRace({
  race,
  outcome,
  winner,
  isForced,
  waitingFor,
}: ClusterFailover): RaceVerdict | null {
  if (race === undefined || isForced || outcome === 'returned') return null;
  const all = race.candidates.toSorted((a, b) => startUs(a) - startUs(b));
  // A replica that has asked before another one began to wait has lost that round.
  const lastScheduledUs = Math.max(...all.map(({ scheduledAtUs }) => scheduledAtUs));
  const isCurrent = ({ askedAtUs }: Candidacy): boolean =>
    askedAtUs < 0 || askedAtUs >= lastScheduledUs;
  const leader =
    outcome === 'won' ? all.find(({ node }) => node === winner) : (all.find(hasAsked) ?? all[0]);
  if (leader === undefined || (outcome !== 'won' && !isCurrent(leader))) return null;
  const others = all.filter((one) => one !== leader);
  const rival = others.find(hasAsked) ?? others[0];
  const stage = outcome === 'won' ? 'won' : hasAsked(leader) ? 'asked' : 'waits';
  const reason = rival ? compare(leader, rival) : 'only';
  // The wait that ends first does not lead if another replica reaches its cron tick earlier.
  const isOvertaken = waitingFor?.kind === 'delay' && waitingFor.candidate !== leader.node;
  return stage === 'waits' && (reason === 'tick' || isOvertaken)
    ? null
    : { stage, leader, rival, reason };
}

function hasAsked({ askedAtUs }: Candidacy): boolean {
  return askedAtUs >= 0;
}

function startUs(one: Candidacy): number {
  return hasAsked(one) ? one.askedAtUs : dueUs(one);
}

function compare(leader: Candidacy, rival: Candidacy): RaceReason {
  if (hasAsked(rival) && rival.askedAtUs <= leader.askedAtUs) return 'votes';
  if (dueUs(rival) <= dueUs(leader)) return 'tick';
  const headStartUs = rival.scheduledAtUs - leader.scheduledAtUs;
  if (headStartUs > (rival.delayMs - leader.delayMs) * 1_000) return 'earlier';
  if (leader.isImmediate) return 'immediate';
  if (leader.rank < rival.rank) return leader.offset > rival.offset ? 'offset' : 'rank';
  const withoutRandom = ({ delayMs, partsMs }: Candidacy): number => delayMs - partsMs.random;
  return withoutRandom(leader) === withoutRandom(rival) ? 'random' : 'shorter';
}
