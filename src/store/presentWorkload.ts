/** The current workload, which may have been changed during the run. */
import { withoutFixedAddress, type WorkloadSetup } from '../protocol/RunSetup.ts';
import { inputsOfBranch, runStore } from './run.ts';

/**
 * Returns the current workload with the given client behaviour, or null if no run is open.
 *
 * @param isFixed whether clients use a fixed address instead of discovering the master
 */
export function workloadWith(isFixed: boolean): WorkloadSetup | null {
  const present = presentWorkload();
  if (present === null) return null;
  return isFixed ? { ...present, fixedAddress: true } : withoutFixedAddress(present);
}

export function presentWorkload(): WorkloadSetup | null {
  const { setup, transport } = runStore.getState();
  const workloads = inputsOfBranch().flatMap(({ atUs, input }) =>
    input.type === 'workload.set' && atUs <= transport.nowUs ? [input.workload] : [],
  );
  return workloads.at(-1) ?? setup?.workload ?? null;
}
