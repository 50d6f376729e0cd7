/** The timeline's `TimelineModel`, which is fed new events from the trace list. */
import type { TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import { selectionStore } from '../../store/selection.ts';
import { futureStore } from '../../store/time/future.ts';
import { FollowedModel } from '../runData/FollowedModel.ts';

const followed = new FollowedModel();

/** Returns the timeline model, or null until a run is open. */
export function traceModel(): TimelineModel | null {
  return followed.read(selectionStore.getState().node);
}

/**
 * Returns a key that changes whenever the timeline model or the displayed what-if simulation
 * changes.
 */
export function traceStamp(): string {
  return `${followed.stamp}/${futureStore.getState().changes}`;
}
