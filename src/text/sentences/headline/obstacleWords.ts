/** The long and the short wording of each obstacle to a failover. Every view takes its text from here. */
import type { T } from '../../i18n/translate.ts';
import { obstacleOf, type StuckReason } from '../../../model/protocol/failover/Obstacle.ts';
import type { FailoverPhases } from '../../../model/protocol/failover/Failover.ts';
import { causeTranslator, describeCause } from '../diagnosis/describeCause.ts';
import type { Cast } from './Cast.ts';
import { findFailoverCause } from './failoverWords.ts';
import { formatNames } from './formatNames.ts';

/**
 * Says in one sentence why a failover is blocked. Returns an empty string if it is not blocked.
 *
 * @param masters all the masters that the sentence is about, if several have this obstacle
 */
export function describeObstacle(
  failover: FailoverPhases,
  nameOf: Cast['nameOf'],
  t: T,
  masters: readonly number[] = [failover.master],
): string {
  const obstacle = obstacleOf(failover);
  const { waitingFor: wait } = failover;
  if (obstacle === null || wait === null) return '';
  const names = formatNames(masters, nameOf, t);
  const cause = findFailoverCause(failover, nameOf);
  const short = t('headline.cannotFailOver', { names, brief: nameObstacle(obstacle, t) });
  const long = t(`headline.obstacle_${'isMasterUp' in wait ? 'masterUp' : obstacle}`, {
    names,
    count: masters.length,
    master: nameOf(failover.master),
    candidate: nameOf(wait.candidate),
    sentinel: 'sentinel' in wait ? nameOf(wait.sentinel) : '',
    ...describeVotes(wait, t),
    ineligible: cause?.facts.node,
    reason: cause && describeCause(causeTranslator(t), cause.id, cause.facts),
  });
  // The cause is `noGoodReplica` if there is no particular replica for the long sentence to name.
  return t('headline.obstacle', { long: cause?.id === 'noGoodReplica' ? short : long, short });
}

/** Returns a short clause without names, such as "too few masters can vote". */
export function nameObstacle(reason: StuckReason, t: T): string {
  return t(`headline.brief_${reason}`);
}

/** The values of the sentence about a missing majority. */
export function describeVotes(
  { have, need }: { readonly have: number; readonly need: number },
  t: T,
): { readonly votes: string; readonly voters: string } {
  return {
    votes: t('headline.votes', { count: need }),
    voters: t('headline.voters', { count: have }),
  };
}
