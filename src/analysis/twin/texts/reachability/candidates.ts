/** The precondition of every promotion: a replica that the facts allow to replace its master. */
import type { Gathered } from '../gather.ts';
import type { Fact } from '../TextReading.ts';
import type { FactsByAddress, AddressFacts } from './AddressFacts.ts';

/** The reasons for which a replica cannot or must not be promoted, in the order in which to repair them. */
const OBSTACLES = {
  unreachable: ({ markedDownBy, probe }) =>
    Boolean(markedDownBy) || (probe !== undefined && probe.result !== 'answers'),
  priority: ({ priority }) => priority === 0,
  neverSynced: ({ link }) => link === 'never',
} as const satisfies Readonly<Record<string, (replica: AddressFacts) => boolean>>;

export type CandidateObstacle = keyof typeof OBSTACLES;

/** @param isCluster a cluster ignores `replica-priority` */
export function findObstacle(replica: AddressFacts, isCluster = false): CandidateObstacle | null {
  const all = Object.keys(OBSTACLES) as readonly CandidateObstacle[];
  return all.find((one) => OBSTACLES[one](replica) && !(isCluster && one === 'priority')) ?? null;
}

export function listReplicas(master: string, facts: FactsByAddress): readonly AddressFacts[] {
  return [...facts.values()].filter((one) => one.master === master && one.address !== master);
}

/** Whether a Sentinel has found no replica to promote, and no later line shows a recovery. */
export function isAbortWithoutReplica({ code, params }: Fact): boolean {
  return code === 'abortNoGoodReplica' && !('endLine' in params);
}

/**
 * The replicas that a Sentinel may promote although they may be empty. Its choice depends on times
 * that the texts do not show, so any eligible replica may be chosen.
 *
 * Source: redis 7.0.15, sentinel.c, sentinelSelectSlave.
 */
export function listEmptyCandidates(
  master: string,
  facts: FactsByAddress,
): readonly AddressFacts[] {
  return listReplicas(master, facts).filter((one) => findObstacle(one) === 'neverSynced');
}

/** Whether nothing in the texts shows that no replica with the data can be promoted. */
export function hasSentinelCandidate(
  master: string,
  { feedback }: Gathered,
  facts: FactsByAddress,
): boolean {
  const replicas = listReplicas(master, facts);
  const eligible = replicas.filter((one) => findObstacle(one) === null);
  const isAborted = feedback.some((text) =>
    text.facts.some((one) => isAbortWithoutReplica(one) && one.params['master'] === master),
  );
  // After an abort, only a replica whose link is up again is known to be eligible.
  if (isAborted) return eligible.some(({ link, wasReached }) => link === 'up' && wasReached);
  return replicas.length === 0 || eligible.length > 0;
}
