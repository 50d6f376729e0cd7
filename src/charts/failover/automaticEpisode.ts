/** A failover by Cluster or Sentinel as an episode. */
import type { FailoverAnatomy } from '../../protocol/Summary.ts';
import { anatomyPhases, promisedTotalUs, summedPhases } from '../anatomy/anatomyPhases.ts';
import type { PhaseName } from '../anatomy/phase.ts';
import { phaseBetween, type Episode, type EpisodePhase } from './Episode.ts';

export interface FailoverContext {
  readonly hasClients: boolean;
  /** The time of the failover's last event, which ends one whose master came back. */
  readonly lastEventUs: number;
}

export function automaticEpisode(failover: FailoverAnatomy, context: FailoverContext): Episode {
  const { master, winner, waitingFor, faultAtUs, wonAtUs, outcome } = failover;
  const endUs = endOf(failover, context);
  const all = anatomyPhases(failover, faultAtUs, context.hasClients);
  const shown = [...summedPhases(all), ...all.filter(({ name }) => name === 'reconfigure')];
  const phases = shown.map(({ name, state, startUs, endUs: doneUs }) => {
    // A promotion ends the phases before it, but not those that follow from it.
    const untilUs = outcome !== 'won' ? endUs : startUs < wonAtUs ? wonAtUs : -1;
    return phaseBetween(name, [startUs, state === 'done' ? doneUs : -1], untilUs);
  });
  return {
    source: { kind: 'automatic', failover },
    master,
    successor: winner >= 0 ? winner : (waitingFor?.candidate ?? -1),
    isReplaced: outcome === 'won',
    startUs: faultAtUs,
    endUs,
    expectedUs: promisedTotalUs(failover)[1],
    phases: markBlocked(phases, earliestBlocked(failover)),
  };
}

function endOf(failover: FailoverAnatomy, { hasClients, lastEventUs }: FailoverContext): number {
  const { outcome, waitingFor, wonAtUs, writeOkAtUs, faultAtUs } = failover;
  if (outcome === 'running' || (outcome !== 'won' && waitingFor !== null)) return -1;
  if (outcome !== 'won') return Math.max(faultAtUs, lastEventUs, writeOkAtUs);
  return hasClients && writeOkAtUs < 0 ? -1 : Math.max(wonAtUs, writeOkAtUs);
}

/** The first phase that the failover's obstacle can hold up; null = it has no obstacle. */
function earliestBlocked({ by, waitingFor }: FailoverAnatomy): PhaseName | null {
  switch (waitingFor?.kind) {
    case 'alone':
      return 'detect';
    case 'noMajority':
      return 'agree';
    case 'apart':
    case 'noReplica':
      return 'delay';
    case 'retry':
    case 'blocked':
      if (by === 'cluster') return 'delay';
      if (waitingFor.block === 'noSentinel') return 'detect';
      return ['noReplica', 'noGoodReplica'].includes(waitingFor.block) ? 'choose' : 'agree';
    default:
      return null;
  }
}

function markBlocked(
  phases: readonly EpisodePhase[],
  earliest: PhaseName | null,
): readonly EpisodePhase[] {
  if (earliest === null) return phases;
  const from = phases.findIndex(({ name }) => name === earliest);
  const blocked = phases.find(({ state }, at) => at >= from && state !== 'done');
  return phases.map((phase) => (phase === blocked ? { ...phase, state: 'blocked' } : phase));
}
