/**
 * The phases of one failover at the currently displayed time. The failover is looked up by its key
 * in the simulation's status summary.
 */
import {
  failoverPhases,
  phaseScaleUs,
  expectedTotalUs,
  summedPhases,
} from '../../charts/phases/failoverPhases.ts';
import type { FailoverPhase } from '../../charts/phases/phase.ts';
import type { FailoverPhases } from '../../protocol/Summary.ts';
import { runStore } from '../../store/run.ts';
import { runClock } from '../../store/time/runClock.ts';
import type { PhaseAxis } from './drawPhases.ts';

export interface LivePhases {
  readonly phases: readonly FailoverPhase[];
  readonly axis: PhaseAxis;
}

/**
 * Returns a failover's key. It includes the master, because all failovers caused by one partition
 * share an ID.
 */
export function keyOf({ id, master }: FailoverPhases): string {
  return `${id}/${master}`;
}

export function failoverById(id: string): FailoverPhases | undefined {
  return runStore.getState().summary?.failovers.find((one) => keyOf(one) === id);
}

export function livePhases(id: string): LivePhases {
  const failover = failoverById(id);
  if (failover === undefined) return { phases: [], axis: { fromUs: 0, scaleUs: 1 } };
  const hasClients = (runStore.getState().summary?.clients.clients ?? 0) > 0;
  const phases = failoverPhases(failover, runClock().nowUs, hasClients);
  const scaleUs = phaseScaleUs(summedPhases(phases), expectedTotalUs(failover)[1]);
  const axis = { fromUs: failover.faultAtUs, scaleUs };
  return { phases, axis };
}
