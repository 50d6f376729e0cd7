/**
 * Draws a what-if simulation, faded, to the right of the current time, as if its action were taken
 * now.
 */
import { appendTrace } from '../../charts/timeline/appendTrace.ts';
import type { Row } from '../../charts/timeline/layoutRows.ts';
import { layoutTimeline, type TimelineSpace } from '../../charts/timeline/layoutTimeline.ts';
import { whatIfTracks } from '../../charts/timeline/serviceTracks.ts';
import { ShapeList } from '../../charts/timeline/ShapeList.ts';
import type { TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import { timeToPx } from '../../charts/time/TimeView.ts';
import { runStore } from '../../store/run.ts';
import { futureStore, type ShownFuture } from '../../store/time/future.ts';
import { traceStore } from '../../store/trace.ts';
import type { Surface } from '../../ui/LiveCanvas.tsx';
import { withAlpha } from '../../ui/withAlpha.ts';
import { largePart } from './largePart.ts';
import { drawBands } from './drawBands.ts';
import { traceModel } from './traceModel.ts';
import { emptyModel } from '../runData/FollowedModel.ts';

/** Opacity of the background-coloured overlay that fades the simulation. */
const FADE_OPACITY = 0.55;
const LABEL_GAP_PX = 44;

const shapes = new ShapeList();
const models = new WeakMap<ShownFuture, TimelineModel>();

export function drawFuture(
  plot: Surface,
  space: TimelineSpace,
  facts: Parameters<typeof drawBands>[2],
): void {
  const { shown } = futureStore.getState();
  const model = shown && modelOf(shown);
  const { view, headUs, rows, widthPx } = space;
  const left = timeToPx(view, headUs, widthPx);
  if (shown === null || model === null || left >= widthPx) return;
  const sinceUs = headUs - shown.atUs;
  const earlier = { fromUs: view.fromUs - sinceUs, toUs: view.toUs - sinceUs };
  const service = whatIfTracks(shown.outcome, shown.atUs, shown.forUs);
  const then = { ...space, service, view: earlier, headUs: shown.atUs + shown.forUs };
  layoutTimeline(model, then, shapes);
  const { context: c, palette } = plot;
  const drawPale = ({ yPx, heightPx }: Row, draw: () => void): void => {
    c.save();
    c.beginPath();
    c.rect(left, yPx, widthPx - left, heightPx);
    c.clip();
    draw();
    c.fillStyle = withAlpha(palette.colour['paper-2'], FADE_OPACITY);
    c.fillRect(left, yPx, widthPx - left, heightPx);
    c.restore();
  };
  for (const part of ['lanes', 'clients'] as const)
    drawPale(rows[part], () => drawBands(plot, shapes, facts, part));
  const topPx = rows.faults.yPx + rows.faults.heightPx;
  const bands = { yPx: topPx, heightPx: rows.lanes.yPx - topPx };
  drawPale(bands, () => largePart(model)?.drawFuture(plot, then, shown));
  c.font = `600 11px ${palette.sans}`;
  c.textAlign = 'left';
  c.textBaseline = 'middle';
  c.fillStyle = palette.colour.ink;
  c.fillText(shown.label, left + LABEL_GAP_PX, rows.faults.yPx + rows.faults.heightPx / 2);
}

/**
 * Returns a timeline model that consists of the run up to the start of the what-if simulation,
 * followed by that simulation.
 */
function modelOf(shown: ShownFuture): TimelineModel | null {
  const { summary } = runStore.getState();
  const known = models.get(shown);
  // Check that the cached model has the right node rows, because in a large cluster they depend on
  // the selected shard.
  const isCurrent = known?.lanes[0]?.node === traceModel()?.lanes[0]?.node;
  if (summary === null || (known !== undefined && isCurrent)) return known ?? null;
  const model = emptyModel(summary);
  appendTrace(
    model,
    traceStore.getState().list.events.filter(({ atUs }) => atUs <= shown.atUs),
  );
  appendTrace(model, shown.events);
  models.set(shown, model);
  return model;
}
