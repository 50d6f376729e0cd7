/** The `TimelineModel` of the lanes, kept in step with the trace list by feeding it what is new. */
import type { TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import { selectionStore } from '../../store/selection.ts';
import { futureStore } from '../../store/time/future.ts';
import { FollowedModel } from '../FollowedModel.ts';

const followed = new FollowedModel();

/** Null until a run is open. */
export function traceModel(): TimelineModel | null {
  return followed.read(selectionStore.getState().node);
}

/** Differs whenever the model does, or the future that is drawn behind it. */
export function traceStamp(): string {
  return `${followed.stamp}/${futureStore.getState().changes}`;
}
