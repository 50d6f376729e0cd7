/** The current workload, which may have been changed during the run. */
import { withoutFixedAddress, type WorkloadSetup } from '../../model/protocol/RunSetup.ts';
import { pickInputs } from './pickInputs.ts';
import type { RunSession } from './session/session.ts';

/**
 * Returns the current workload with the given client behaviour, or null if no run is open.
 *
 * @param isFixed whether clients use a fixed address instead of discovering the master
 */
export function workloadWith(session: RunSession, isFixed: boolean): WorkloadSetup | null {
  const present = presentWorkload(session);
  if (present === null) return null;
  return isFixed ? { ...present, fixedAddress: true } : withoutFixedAddress(present);
}

const changesAmong = pickInputs(({ type }) => type === 'workload.set');

export function presentWorkload(session: RunSession): WorkloadSetup | null {
  const { setup, summary, transport } = session.state;
  // While the run plays, a summary can be ahead of the clock.
  const nowUs = Math.max(transport.nowUs, transport.playing ? (summary?.nowUs ?? 0) : 0);
  const last = changesAmong(session.inputs).findLast(({ atUs }) => atUs <= nowUs)?.input;
  return last?.type === 'workload.set' ? last.workload : (setup?.workload ?? null);
}
