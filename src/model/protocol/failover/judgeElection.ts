/**
 * Decides whether the running nodes and the network allow a master to be replaced. The engine applies
 * this rule to the present, and a large cluster's history applies it to the states in the trace.
 */
import type { NodeIndex } from '../WorldInput.ts';
import type { Electorate } from './Electorate.ts';

export interface ElectionFacts {
  /** The running voters. */
  readonly electorate: Electorate;
  /** The running nodes, by the master that they replicate from, or under -1 if they have none. */
  readonly followers: ReadonlyMap<NodeIndex, readonly NodeIndex[]>;
  isRunning(node: NodeIndex): boolean;
  votesNeededBy(candidate: NodeIndex): number;
}

/** The replica that reaches the most voters, their number, and the number of votes that it needs. */
interface Candidacy {
  readonly candidate: NodeIndex;
  readonly have: number;
  readonly need: number;
}

export interface ElectionProspect extends Candidacy {
  readonly obstacle: 'noReplica' | 'noMajority' | 'apart' | null;
}

export function judgeElection(facts: ElectionFacts, master: NodeIndex): ElectionProspect {
  const { electorate } = facts;
  const best = bestCandidate(facts, master);
  if (best === null) return { obstacle: 'noReplica', candidate: -1, have: 0, need: 1 };
  const { candidate, have, need } = best;
  if (have >= need || have + countFutureVoters(facts, candidate, master) >= need)
    return { ...best, obstacle: null };
  const hasMajorityElsewhere =
    electorate.voters.size >= need &&
    [...electorate.voters].some((node) => electorate.votersSeenBy(node, master) >= need);
  return { ...best, obstacle: hasMajorityElsewhere ? 'apart' : 'noMajority' };
}

function bestCandidate(facts: ElectionFacts, master: NodeIndex): Candidacy | null {
  const all = (facts.followers.get(master) ?? []).map((candidate) => ({
    candidate,
    have: facts.electorate.votersSeenBy(candidate, master),
    need: facts.votesNeededBy(candidate),
  }));
  return all.toSorted((a, b) => b.have - b.need - (a.have - a.need))[0] ?? null;
}

/** Counts the electable replicas of other stopped or partitioned masters, each of which votes once it is elected. */
function countFutureVoters(facts: ElectionFacts, from: NodeIndex, master: NodeIndex): number {
  const { electorate, followers } = facts;
  // Without a network fault, every replica reaches the same voters and is equally short of them.
  if (electorate.network.faults.length === 0) return 0;
  return [...followers].filter(([other, replicas]) => {
    if (other < 0 || other === master) return false;
    const isCutOff = electorate.isCutOff(other) && !electorate.canTalk(from, other);
    if (facts.isRunning(other) && !isCutOff) return false;
    if (!replicas.some((replica) => electorate.canTalk(from, replica))) return false;
    const best = bestCandidate(facts, other);
    return best !== null && best.have >= best.need && electorate.canTalk(from, best.candidate);
  }).length;
}
