/** Decides how long the results of a diagnosis apply, and which of them are a warning. */
import type { Diagnosis, Effect } from '../../protocol/Diagnosis.ts';
import { isFullyServed } from '../outcome.ts';
import type { Situation } from './Situation.ts';

/**
 * Returns a fingerprint of the state on which a prediction depends. The number of writes at risk
 * is left out, because it grows with each write to a stale master, and no simulation would finish
 * in time. The page therefore shows predicted harm with the time at which it was tested.
 */
export function situationKeyOf({ summary, nodes }: Situation): string {
  const { availability, faults, nodeFaults, sentinels, ledger } = summary;
  return JSON.stringify([
    nodes.map(({ state, isMaster, master, hasCopy }) => [state, isMaster, master, hasCopy].join()),
    faults.map(({ id }) => id),
    nodeFaults.map(({ type, node }) => [type, node]),
    availability.writes.map(({ shard, reason, node }) => [shard, reason, node]),
    isFullyServed(availability),
    sentinels.map(({ node, address }) => [node, address]),
    ledger.lost,
    ledger.atRisk > 0,
    // After a heal, the command arrives with TCP's next retry, so its effect depends on the moment.
    summary.hasUndeliveredCommand && summary.nowUs,
  ]);
}

/** Whether the run is still in the state from which the diagnosis's remedies were simulated. */
export function isCurrent({ situationKey }: Diagnosis, situation: Situation): boolean {
  return situationKey === situationKeyOf(situation);
}

/** Whether a remedy is worse for the data than doing nothing, or than another remedy. */
export function isHarmful(effect: Effect): boolean {
  const { lostWrites, riskedWrites, abandonedWrites, lostKeys, addsMaster } = effect;
  const harmed = lostWrites + riskedWrites + abandonedWrites + lostKeys;
  return harmed > 0 || addsMaster || effect.isLossAvoidable === true;
}
