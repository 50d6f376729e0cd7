/** Converts a Cluster or Sentinel failover to an `Episode` for the failover timeline. */
import type { FailoverPhases } from '../../protocol/Summary.ts';
import { failoverPhases, expectedTotalUs, summedPhases } from '../phases/failoverPhases.ts';
import type { PhaseName } from '../phases/phase.ts';
import { phaseBetween, type Episode, type EpisodePhase } from './Episode.ts';

export interface FailoverContext {
  /**
   * Whether clients are or were waiting for a write to succeed. If so, `writeOkAtUs` ends the
   * episode.
   */
  readonly awaitsWrite: boolean;
  /** The time at which the master came back, if it did. */
  readonly returnedUs: number;
}

export function automaticEpisode(failover: FailoverPhases, context: FailoverContext): Episode {
  const { master, winner, waitingFor, faultAtUs, outcome } = failover;
  const all = failoverPhases(failover, faultAtUs, context.awaitsWrite);
  const decidedUs = decisionOf(failover, context);
  const endUs = endOf(failover, decidedUs, context);
  // The other nodes may go on with the failover for a while after the master is back in service.
  const lastUs = outcome === 'returned' && context.returnedUs >= 0 ? decidedUs : Infinity;
  const reached = (atUs: number): number => (atUs > lastUs ? -1 : atUs);
  const shown = [...summedPhases(all), ...all.filter(({ name }) => name === 'reconfigure')].map(
    (one) => ({ ...one, startUs: reached(one.startUs), endUs: reached(one.endUs) }),
  );
  const phases = shown.map(({ name, state, startUs, endUs: doneUs }, at) => {
    if (name === 'write') return phaseBetween(name, [decidedUs, endUs], -1);
    // A phase ends at the latest when the master is replaced or comes back, or when an operator's
    // command skips ahead to a later phase.
    const next = shown.slice(at + 1).find((later) => later.startUs >= 0);
    const untilUs = name === 'reconfigure' || decidedUs < 0 ? -1 : (next?.startUs ?? decidedUs);
    return phaseBetween(name, [startUs, state === 'done' ? doneUs : -1], untilUs);
  });
  return {
    source: { kind: 'automatic', failover },
    master,
    successor: winner >= 0 ? winner : (waitingFor?.candidate ?? -1),
    isReplaced: outcome === 'won',
    startUs: faultAtUs,
    endUs,
    expectedUs: expectedTotalUs(failover)[1],
    phases: markBlocked(phases, earliestBlocked(failover)),
  };
}

/** Returns when the master was replaced or came back, or -1 if neither has happened. */
function decisionOf(failover: FailoverPhases, { returnedUs }: FailoverContext): number {
  const { outcome, waitingFor, wonAtUs, faultAtUs } = failover;
  if (outcome === 'won') return wonAtUs;
  return outcome === 'running' || waitingFor !== null ? -1 : Math.max(faultAtUs, returnedUs);
}

function endOf(
  { writeOkAtUs }: FailoverPhases,
  decidedUs: number,
  { awaitsWrite }: FailoverContext,
): number {
  if (decidedUs < 0 || !awaitsWrite) return decidedUs;
  return writeOkAtUs < 0 ? -1 : Math.max(decidedUs, writeOkAtUs);
}

/**
 * For a blocked failover, returns the earliest phase that the blocking condition can hold up.
 * Returns null if the failover is not blocked.
 */
function earliestBlocked(failover: FailoverPhases): PhaseName | null {
  const { waitingFor } = failover;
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
      if (failover.by === 'cluster') return 'delay';
      if (waitingFor.block === 'noSentinel') return 'detect';
      // After an aborted attempt, the Sentinels wait for twice the failover-timeout before the next
      // election.
      if (failover.aborts > 0) return 'agree';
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
