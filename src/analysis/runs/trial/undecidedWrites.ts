/** Tells the writes at risk that the deployment will keep or discard by itself from those that wait for a repair. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { LinkFault, NodeIndex } from '../../../model/protocol/WorldInput.ts';
import type { ServiceStatus } from '../../../simulator/engine/index.ts';

/** Linux's longest interval between two retransmissions (TCP_RTO_MAX). */
const RETRANSMISSION_US_MAX = 120 * SECOND_US;

/** Whether a write at risk is in transit, or on a running node that can reach the write's master. */
export function hasUndecidedWrites(
  { unsafeGroups, faults }: RunSummary,
  { states }: ServiceStatus,
): boolean {
  return unsafeGroups.some(({ reason, holder, master }) => {
    if (reason !== null || master < 0) return false;
    if (holder === null) return true;
    const isRunning = holder.medium === 'memory' && states[holder.node] === 'up';
    return isRunning && !faults.some((fault) => separates(fault, holder.node, master));
  });
}

function separates({ kind, from, to }: LinkFault, one: NodeIndex, other: NodeIndex): boolean {
  const goes = (a: NodeIndex, b: NodeIndex): boolean => from.includes(a) && to.includes(b);
  return kind === 'cut' && (goes(one, other) || goes(other, one));
}

/**
 * Returns how much longer than usual the nodes can need to decide such writes. A connection may stay
 * silent for as long as it was broken, and a Sentinel waits for `failover-timeout` before it corrects
 * a replica that follows the old master.
 *
 * @param faultsUs the time from the first input to the last
 */
export function decisionDelayUs({ sentinels }: RunSummary, faultsUs: number): number {
  const waitsUs = sentinels.map(({ failoverTimeoutMs }) => failoverTimeoutMs * 1_000);
  return Math.min(faultsUs, RETRANSMISSION_US_MAX) + Math.max(0, ...waitsUs);
}
