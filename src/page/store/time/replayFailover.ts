import { firstWriteAtUs } from '../../../model/protocol/failover/outages.ts';
import { realTimeSegment } from '../../../content/lessons/slowSegments.ts';
import type { FailoverPhases } from '../../../model/protocol/failover/Failover.ts';
import { playFrom } from './slowMotion.ts';
import type { Workspace } from '../session/session.ts';

/**
 * Replays a completed failover at real speed. The run then continues from the latest time that had
 * been simulated.
 */
export async function replayFailover(
  workspace: Workspace,
  failover: FailoverPhases,
): Promise<void> {
  const { faultAtUs, wonAtUs } = failover;
  await playFrom(workspace, faultAtUs, [
    realTimeSegment(faultAtUs, Math.max(wonAtUs, firstWriteAtUs(failover))),
  ]);
}
