/**
 * Draws network faults: a gap for a partition, with an arrow if it is one-way, and a dashed line for
 * other faults.
 */
import { gapOutline } from '../../../charts/gapOutline.ts';
import type { Point } from '../../../charts/hitTest.ts';
import { cross } from '../packets/packetStyle.ts';
import type { DrawnPartition, LargeScene } from './LargeScene.ts';
import { traceOutline } from './traceOutline.ts';

/** The width of the gap that the user is drawing, in px. */
const STROKE_GAP_PX = 8;
export const HANDLE_RADIUS = 10;

export function drawPartitions(scene: LargeScene): void {
  for (const one of scene.partitionLines) drawPartition(scene, one);
}

/**
 * Draws the drag handle and close button of each partition line. They are drawn on top of
 * everything else, so that the user can always heal the fault.
 */
export function drawHandles(scene: LargeScene): void {
  for (const one of scene.partitionLines) drawHandle(scene, one);
}

function drawPartition(scene: LargeScene, { line, fault }: DrawnPartition): void {
  const { context: c, palette } = scene;
  const isHot = scene.hoveredFault === fault.id;
  if (fault.kind === 'cut') {
    fillGap(c, line.points, line.width, palette.colour[isHot ? 'selected' : 'gap']);
    if (fault.ways === 'one') drawOneWay(scene, line);
    return;
  }
  trace(c, line.points, false);
  c.lineWidth = isHot ? 4 : 2;
  c.strokeStyle = palette.colour['ink-2'];
  c.setLineDash(fault.kind === 'slow' ? [10, 6] : [2, 5]);
  c.stroke();
  c.setLineDash([]);
}

function fillGap(
  c: CanvasRenderingContext2D,
  points: readonly Point[],
  width: number,
  fill: string,
): void {
  c.beginPath();
  for (const [at, to] of points.slice(1).entries())
    traceOutline(c, gapOutline(points[at] ?? to, to, width));
  c.fillStyle = fill;
  c.fill();
}

/**
 * Draws an arrow with a bar to show that traffic from `from` is dropped while the other direction
 * passes.
 */
function drawOneWay(scene: LargeScene, { handle, across, width }: DrawnPartition['line']): void {
  const { context: c, palette } = scene;
  const run = { x: -across.y, y: across.x };
  const at = (along: number, side: number): Point => ({
    x: handle.x + run.x * (26 + side) + across.x * (along - width / 2),
    y: handle.y + run.y * (26 + side) + across.y * (along - width / 2),
  });
  c.strokeStyle = palette.colour.ink;
  c.lineWidth = 2;
  trace(c, [at(-22, 0), at(-7, 0)], false);
  c.stroke();
  trace(c, [at(-13, -5), at(-7, 0), at(-13, 5)], false);
  c.stroke();
  c.lineWidth = 3;
  trace(c, [at(-4, -8), at(-4, 8)], false);
  c.stroke();
}

function drawHandle(scene: LargeScene, { line, fault }: DrawnPartition): void {
  const { context: c, palette } = scene;
  const { x, y } = line.handle;
  c.beginPath();
  c.arc(x, y, HANDLE_RADIUS, 0, Math.PI * 2);
  c.fillStyle = palette.colour.float;
  c.fill();
  c.strokeStyle = scene.hoveredFault === fault.id ? palette.colour.selected : palette.colour.ink;
  c.lineWidth = 1.5;
  c.stroke();
  c.beginPath();
  cross(c, x, y);
  c.stroke();
  // A partition has no label, because the label would hide nodes.
  if (fault.kind === 'cut') return;
  const text =
    fault.kind === 'slow'
      ? scene.t('stage.wall_slow', { amount: fault.amount / 1_000 })
      : scene.t('stage.wall_lossy', { amount: fault.amount / 10 });
  const size = scene.layout.fontPx;
  c.font = `${size}px ${palette.sans}`;
  c.textAlign = 'left';
  c.textBaseline = 'middle';
  const width = c.measureText(text).width;
  const left =
    x + HANDLE_RADIUS + 4 + width > scene.layout.width - 6
      ? x - HANDLE_RADIUS - 12 - width
      : x + HANDLE_RADIUS + 4;
  c.fillStyle = palette.colour.backdrop;
  c.fillRect(left, y - size / 2 - 2, width + 8, size + 4);
  c.fillStyle = palette.colour.ink;
  c.fillText(text, left + 4, y + 0.5);
}

/** Draws the partition line or lasso that the user is dragging. */
export function drawStroke(scene: LargeScene): void {
  const { context: c, palette, stroke } = scene;
  const first = stroke?.points[0];
  const last = stroke?.points[stroke.points.length - 1];
  if (!stroke || !first || !last) return;
  if (stroke.kind === 'wall')
    return fillGap(c, [first, last], STROKE_GAP_PX, palette.colour.selected);
  trace(c, stroke.points, true);
  c.fillStyle = palette.colour['selected-soft'];
  c.globalAlpha = 0.4;
  c.fill();
  c.globalAlpha = 1;
  c.strokeStyle = palette.colour.selected;
  c.lineWidth = 1.5;
  c.setLineDash([4, 3]);
  c.stroke();
  c.setLineDash([]);
}

function trace(c: CanvasRenderingContext2D, points: readonly Point[], isClosed: boolean): void {
  c.beginPath();
  for (const [at, point] of points.entries())
    if (at === 0) c.moveTo(point.x, point.y);
    else c.lineTo(point.x, point.y);
  if (isClosed) c.closePath();
}
