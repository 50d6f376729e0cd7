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
import { recoveryOf } from '../runData/recoveryOf.ts';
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
  const { summary } = runStore.getState();
  if (failover === undefined || summary === null)
    return { phases: [], axis: { fromUs: 0, scaleUs: 1 } };
  const { awaitsWrite, writeOkAtUs } = recoveryOf(summary, failover, failover.wonAtUs);
  const phases = failoverPhases({ ...failover, writeOkAtUs }, runClock().nowUs, awaitsWrite);
  const scaleUs = phaseScaleUs(summedPhases(phases), expectedTotalUs(failover)[1]);
  const axis = { fromUs: failover.faultAtUs, scaleUs };
  return { phases, axis };
}
