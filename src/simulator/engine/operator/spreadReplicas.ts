/**
 * Anti-affinity for a new cluster: spreads each master and its replicas over as many machines as
 * possible. A swap of two replicas is kept if it does not worsen the score.
 *
 * Source: redis 7.0.15, redis-cli.c, clusterManagerGetAntiAffinityScore,
 * clusterManagerOptimizeAntiAffinity.
 */
import type { OperatorMember } from './OperatorMember.ts';
import { print, type OperatorProgram } from './OperatorProgram.ts';

const TRIES_PER_NODE = 500;
/**
 * The anti-affinity penalty for a replica on the same machine as its master. By comparison, the
 * penalty for replicas of one master that share a machine has a weight of 1.
 */
const BESIDE_MASTER = 10_000;

interface Score {
  readonly points: number;
  readonly offenders: readonly OperatorMember[];
}

export function* spreadReplicas(members: readonly OperatorMember[]): OperatorProgram<void> {
  if (score(members).points === 0) return;
  yield* print('>>> Trying to optimize slaves allocation for anti-affinity\n');
  for (let tries = members.length * TRIES_PER_NODE; tries > 0; tries--) {
    const before = score(members);
    if (before.points === 0 || before.offenders.length === 0) break;
    const at = yield { do: 'draw', below: before.offenders.length };
    const first = before.offenders[Number(at)] as OperatorMember;
    const others = members.filter((one) => one !== first && one.follows !== null);
    if (others.length === 0) break;
    const drawn = yield { do: 'draw', below: others.length };
    const second = others[Number(drawn)] as OperatorMember;
    swap(first, second);
    if (score(members).points > before.points) swap(first, second);
  }
  yield* print(`${verdict(score(members).points)}\n`);
}

function swap(one: OperatorMember, other: OperatorMember): void {
  [one.follows, other.follows] = [other.follows, one.follows];
  one.isDirty = true;
  other.isDirty = true;
}

function verdict(points: number): string {
  if (points === 0) return '[OK] Perfect anti-affinity obtained!';
  return points >= BESIDE_MASTER
    ? '[WARNING] Some slaves are in the same host as their master'
    : '[WARNING] Some slaves of the same master are in the same host';
}

function score(members: readonly OperatorMember[]): Score {
  const groups = Map.groupBy(members, ({ ip, follows, id }) => `${ip} ${follows ?? id}`);
  let points = 0;
  const offenders: OperatorMember[] = [];
  for (const group of groups.values()) {
    if (group.length < 2) continue;
    const hasMaster = group.some(({ follows }) => follows === null);
    points += hasMaster ? BESIDE_MASTER * (group.length - 1) : group.length;
    const offender = group.find(({ follows }) => follows !== null);
    if (offender !== undefined) offenders.push(offender);
  }
  return { points, offenders };
}
