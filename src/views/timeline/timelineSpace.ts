/** The timeline's dimensions, shared by pointer handling, drawing and labels. */
import { laneNeeds } from '../../charts/timeline/laneNeeds.ts';
import { layoutRows } from '../../charts/timeline/layoutRows.ts';
import type { TimelineRows } from '../../charts/timeline/layoutRows.ts';
import type { TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import { runClock } from '../../store/time/runClock.ts';
import { selectionStore } from '../../store/selection.ts';
import { cameraStore, clampScroll } from './camera.ts';
import { largePart } from './largePart.ts';

/**
 * Returns the width of the label column (gutter) on the left of the timeline, which is narrower on
 * a phone.
 */
export function gutterPx(widthPx: number): number {
  return widthPx < 600 ? 52 : 96;
}

export function timelineRows(model: TimelineModel, heightPx: number): TimelineRows {
  const { scrollPx } = cameraStore.getState();
  const rows =
    largePart(model)?.rows(model, heightPx, scrollPx) ??
    layoutRows({
      heightPx,
      lanes: laneNeeds(model, runClock().cursorUs, selectionStore.getState().node),
      shards: model.shards.length,
      scrollPx,
    });
  clampScroll(rows.scrollPx);
  return rows;
}
