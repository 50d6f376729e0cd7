/** The phases of one failover as of the current frame, looked up in the summary by its key. */
import {
  anatomyPhases,
  anatomyScaleUs,
  promisedTotalUs,
  summedPhases,
} from '../../charts/anatomy/anatomyPhases.ts';
import type { AnatomyPhase } from '../../charts/anatomy/phase.ts';
import type { FailoverAnatomy } from '../../protocol/Summary.ts';
import { runStore } from '../../store/run.ts';
import { runClock } from '../../store/time/runClock.ts';
import type { PhaseAxis } from './drawPhases.ts';

export interface LivePhases {
  readonly phases: readonly AnatomyPhase[];
  readonly axis: PhaseAxis;
}

/** The key includes the master, because the failovers caused by one partition share an ID. */
export function keyOf({ id, master }: FailoverAnatomy): string {
  return `${id}/${master}`;
}

export function failoverById(id: string): FailoverAnatomy | undefined {
  return runStore.getState().summary?.failovers.find((one) => keyOf(one) === id);
}

export function livePhases(id: string): LivePhases {
  const failover = failoverById(id);
  if (failover === undefined) return { phases: [], axis: { fromUs: 0, scaleUs: 1 } };
  const hasClients = (runStore.getState().summary?.clients.clients ?? 0) > 0;
  const phases = anatomyPhases(failover, runClock().nowUs, hasClients);
  const scaleUs = anatomyScaleUs(summedPhases(phases), promisedTotalUs(failover)[1]);
  const axis = { fromUs: failover.faultAtUs, scaleUs };
  return { phases, axis };
}
