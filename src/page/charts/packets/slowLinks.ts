import type { LinkFault } from '../../../model/protocol/WorldInput.ts';
import { faultsOn } from '../../../model/protocol/network/Reachability.ts';

/**
 * Whether packets between two endpoints are slow enough to be visible even at a high playback
 * speed.
 */
export type IsSlow = (from: number, to: number) => boolean;

const NEVER: IsSlow = () => false;

/**
 * @param faults the faults of `Reachability`
 * @param leastUs the minimum added latency that makes a packet visible
 */
export function slowLinks(faults: readonly LinkFault[], leastUs: number): IsSlow {
  const slow = faults.filter((fault) => fault.kind === 'slow' && fault.amount >= leastUs);
  if (slow.length === 0) return NEVER;
  return (from, to) => faultsOn({ faults: slow }, from, to).length > 0;
}
