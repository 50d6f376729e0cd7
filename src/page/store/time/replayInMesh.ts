import type { FailoverPhases } from '../../../model/protocol/failover/Failover.ts';
import { requestOrNotify } from '../actions.ts';
import { showCentreTab } from '../layout.ts';
import { selectNode } from '../selection.ts';
import type { RunSession } from '../session/session.ts';

const LEAD_US = 1_000;

/** The moment just before a failover's first suspicion, or null if it began without a suspicion. */
export function beforeFirstSuspicionUs(failover: FailoverPhases): number | null {
  const atUs = failover.by === 'cluster' ? failover.firstPfailAtUs : failover.sdownAtUs;
  return atUs < 0 ? null : Math.max(0, atUs - LEAD_US);
}

/** Opens the mesh with nothing selected, and pauses the run at that time, so that the user can step from there. */
export async function replayInMesh(session: RunSession, tab: string, atUs: number): Promise<void> {
  selectNode(session, null);
  showCentreTab(session, tab);
  await requestOrNotify(session, 'transport.pause', null);
  await requestOrNotify(session, 'transport.seek', { atUs });
}
