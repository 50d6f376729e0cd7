/** Lists the full syncs that took long enough to affect clients. */
import { STALL_US } from '../../protocol/Availability.ts';
import type { NodeLane } from '../timeline/TimelineModel.ts';
import type { Period } from './laneSpans.ts';

export interface FullSync extends Period {
  readonly master: number;
  readonly replica: number;
  /** The duration, so far if the sync is ongoing. */
  readonly lengthUs: number;
}

/** @returns the syncs in the order in which they began */
export function longFullSyncs(lanes: readonly NodeLane[], nowUs: number): readonly FullSync[] {
  return lanes
    .flatMap(({ node, fullSync: { starts, ends, values, count } }) =>
      Array.from(starts.subarray(0, count), (fromUs, at) => {
        const endUs = ends[at] ?? Infinity;
        const lengthUs = Math.min(endUs, nowUs) - fromUs;
        const toUs = endUs > nowUs ? Infinity : endUs;
        return { fromUs, toUs, lengthUs, master: values[at] ?? -1, replica: node };
      }),
    )
    .filter(({ lengthUs }) => lengthUs >= STALL_US)
    .toSorted((a, b) => a.fromUs - b.fromUs);
}
