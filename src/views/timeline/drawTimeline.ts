/** Draws the timeline's rows. The layout is cached until its inputs change. */
import { layoutTimeline } from '../../charts/timeline/layoutTimeline.ts';
import { ShapeList } from '../../charts/timeline/ShapeList.ts';
import type { T } from '../../i18n/useT.ts';
import type { Surface } from '../../ui/LiveCanvas.tsx';
import { originMoment } from './origin.ts';
import { runClock } from '../../store/time/runClock.ts';
import { selectionStore } from '../../store/selection.ts';
import { currentView } from './camera.ts';
import { largePart } from './largePart.ts';
import { drawAxis } from './drawAxis.ts';
import { drawBands } from './drawBands.ts';
import { drawFaults } from './drawFaults.ts';
import { drawFuture } from './drawFuture.ts';
import { drawGutter } from './drawGutter.ts';
import { drawLaneWords } from './drawLaneWords.ts';
import type { LaneWords } from './drawLaneWords.ts';
import { faultMarks } from './faultLabels.ts';
import { runService } from './runService.ts';
import { gutterPx, timelineRows } from './timelineSpace.ts';
import { traceModel } from './traceModel.ts';

export interface TimelineWords extends LaneWords {
  readonly t: T;
  readonly clients: string;
  readonly faultLabel: (seq: number) => string;
}

/** The shapes of the last drawing, used for hit testing. */
export const drawnShapes = new ShapeList();

export function drawTimeline(surface: Surface, words: TimelineWords): void {
  const [model, service] = [traceModel(), runService()];
  if (model === null || service === null) return;
  const { context: c } = surface;
  const gutter = gutterPx(surface.width);
  const rows = timelineRows(model, surface.height);
  const clock = runClock();
  const view = currentView();
  const { node, hoverNode, event } = selectionStore.getState();
  const plot = { ...surface, width: surface.width - gutter };
  const { headUs } = clock;
  const space = { view, widthPx: plot.width, headUs, rows, service };
  const cluster = largePart(model);
  layoutTimeline(model, space, drawnShapes);

  c.save();
  c.translate(gutter, 0);
  c.beginPath();
  c.rect(0, 0, plot.width, plot.height);
  c.clip();
  drawAxis(plot, { view, rows, clock, originUs: originMoment() });
  const sentinels = model.sentinelCount;
  const others = Math.max(1, model.nodeCount - sentinels - 1);
  const facts = { others, sentinels, shards: model.shards.length };
  drawFuture(plot, space, facts);
  cluster?.drawBands(plot, space);
  clipLanes(plot, rows.lanes.yPx, rows.lanes.heightPx, () => {
    drawBands(plot, drawnShapes, facts, 'lanes');
    drawLaneWords(plot, drawnShapes, words, rows);
  });
  drawBands(plot, drawnShapes, facts, 'clients');
  drawFaults(plot, drawnShapes, {
    ...rows.faults,
    marks: faultMarks(model.faults, view, plot.width),
    labelOf: words.faultLabel,
    selectedSeq: event,
  });
  c.restore();
  cluster?.drawNames(surface, rows, gutter, clock.cursorUs, words.t);
  drawGutter(surface, {
    model,
    rows,
    gutter,
    atUs: clock.cursorUs,
    selected: node,
    hovered: hoverNode,
    clientsWord: words.clients,
  });
}

function clipLanes({ context: c, width }: Surface, y: number, h: number, draw: () => void): void {
  c.save();
  c.beginPath();
  c.rect(0, y, width, h);
  c.clip();
  draw();
  c.restore();
}
