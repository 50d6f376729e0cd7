import type { LinkFault } from '../../protocol/WorldInput.ts';

/**
 * Whether packets between two endpoints are slow enough to be visible even at a high playback
 * speed.
 */
export type IsSlow = (from: number, to: number) => boolean;

const NEVER: IsSlow = () => false;

/**
 * @param faults the active faults
 * @param leastUs the minimum added latency that makes a packet visible
 */
export function slowLinks(faults: readonly LinkFault[], leastUs: number): IsSlow {
  const slow = faults.filter((fault) => fault.kind === 'slow' && fault.amount >= leastUs);
  if (slow.length === 0) return NEVER;
  return (from, to) =>
    slow.some(
      (fault) =>
        (fault.from.includes(from) && fault.to.includes(to)) ||
        (fault.ways === 'both' && fault.from.includes(to) && fault.to.includes(from)),
    );
}
