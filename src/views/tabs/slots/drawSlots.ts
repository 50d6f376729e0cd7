/**
 * Draws the slot map on a canvas: a fill for each range of slots, row numbers, differences, and the
 * hovered cell.
 */
import { GRID_SIDE, runRects, slotCell } from '../../../charts/slots/slotGrid.ts';
import type { SlotRun } from '../../../charts/slots/slotRanges.ts';
import type { SlotSpan } from '../../../charts/slots/slotSpans.ts';
import { spanOutline } from '../../../charts/slots/spanOutline.ts';
import { shardMark } from '../../../charts/shardMark.ts';
import type { Surface } from '../../../ui/LiveCanvas.tsx';
import { SMALL_TEXT_PX } from '../../../ui/textScale.ts';
import { patternFill } from '../../../ui/patternFill.ts';
import { withAlpha } from '../../../ui/withAlpha.ts';
import { drawOwnerLabels } from './drawOwnerLabels.ts';

/** Space to the left of the map for slot numbers. */
const LABELS_PX = 46;
const TOP_PX = 8;
/** Number of rows between labels. */
const LABEL_ROWS = 16;

export interface SlotMapFacts {
  readonly runs: readonly SlotRun[];
  readonly differences: readonly SlotRun[];
  readonly shardOf: (node: number) => number;
  /** Returns an owner's name. If absent, the areas get no labels. */
  readonly nameOf?: (owner: number) => string;
  /** A custom fill for large clusters, where shards do not have their own colours. */
  readonly paintOf?: ((owner: number) => CanvasPattern | string) | undefined;
  /** Owners whose slots are outlined. */
  readonly marked?: readonly number[];
}

export interface MapBox {
  readonly xPx: number;
  readonly yPx: number;
  readonly cellPx: number;
}

/**
 * Returns the position and cell size of the largest square slot map that fits the canvas. Cell
 * sizes may be fractional, so cell edges are rounded when drawn.
 */
export function mapBox(width: number, height: number): MapBox {
  const room = Math.min(width - LABELS_PX - 4, height - TOP_PX * 2);
  const cellPx = Math.max(128, Math.floor(room)) / GRID_SIDE;
  return { xPx: LABELS_PX, yPx: TOP_PX, cellPx };
}

export function drawSlots(surface: Surface, facts: SlotMapFacts): void {
  const { context: c, palette } = surface;
  const box = mapBox(surface.width, surface.height);
  drawRowNumbers(surface, box);
  c.save();
  c.translate(box.xPx, box.yPx);
  const paintRun = (run: SlotRun): void => {
    const isUnassigned = run.owner < 0;
    const paint = isUnassigned ? undefined : facts.paintOf?.(run.owner);
    c.fillStyle =
      paint ?? runFill(surface, isUnassigned ? -1 : facts.shardOf(run.owner), isUnassigned);
    fillRun(c, run, box.cellPx);
  };
  const marked = facts.runs.filter(({ owner }) => facts.marked?.includes(owner));
  facts.runs.filter((run) => !marked.includes(run)).forEach(paintRun);
  if (facts.paintOf) drawBorders(surface, facts.runs, box.cellPx);
  for (const run of marked) ringRun(surface, run, box);
  marked.forEach(paintRun);
  for (const run of facts.differences) drawDifference(surface, run, box.cellPx);
  c.strokeStyle = palette.colour['line-2'];
  c.lineWidth = 1;
  c.strokeRect(-0.5, -0.5, GRID_SIDE * box.cellPx + 1, GRID_SIDE * box.cellPx + 1);
  const { runs, nameOf } = facts;
  if (nameOf) drawOwnerLabels(surface, { runs, nameOf, marked: facts.marked ?? [] }, box.cellPx);
  c.restore();
}

/**
 * Outlines the selected and hovered cells of the slot map, with thin guide lines to the map's
 * edges.
 */
export function drawCells(surface: Surface, chosen: number | null, hovered: number | null): void {
  const { context: c, palette, width, height } = surface;
  const { xPx, yPx, cellPx } = mapBox(width, height);
  const side = GRID_SIDE * cellPx;
  for (const [slot, colour] of [
    [hovered, palette.colour.ink],
    [chosen, palette.colour.selected],
  ] as const) {
    if (slot === null || slot < 0) continue;
    const { column, row } = slotCell(slot);
    const x = xPx + column * cellPx;
    const y = yPx + row * cellPx;
    c.fillStyle = withAlpha(colour, 0.5);
    c.fillRect(xPx, y + cellPx / 2 - 0.5, side, 1);
    c.fillRect(x + cellPx / 2 - 0.5, yPx, 1, side);
    c.lineWidth = 4;
    c.strokeStyle = palette.colour.paper;
    c.strokeRect(x - 2, y - 2, cellPx + 4, cellPx + 4);
    c.lineWidth = 2;
    c.strokeStyle = colour;
    c.strokeRect(x - 2, y - 2, cellPx + 4, cellPx + 4);
  }
}

function drawRowNumbers({ context: c, palette }: Surface, { xPx, yPx, cellPx }: MapBox): void {
  c.font = `${SMALL_TEXT_PX}px ${palette.sans}`;
  c.fillStyle = palette.colour['ink-3'];
  c.textAlign = 'right';
  c.textBaseline = 'top';
  for (let row = 0; row < GRID_SIDE; row += LABEL_ROWS) {
    c.fillText(String(row * GRID_SIDE), xPx - 6, yPx + row * cellPx);
  }
}

/**
 * Draws the borders between slot ranges. In a large run, neighbouring masters share a colour, so
 * only these lines separate their ranges.
 */
function drawBorders(
  { context: c, palette }: Surface,
  runs: readonly SlotRun[],
  cellPx: number,
): void {
  c.strokeStyle = palette.colour.paper;
  c.lineWidth = Math.min(1, cellPx / 4);
  for (const run of runs) {
    outlinePath(c, run, cellPx);
    c.stroke();
  }
}

/**
 * Outlines a slot range on the slot map. The outline is drawn outside the range, because the range
 * may be thinner than the outline itself.
 */
function ringRun({ context: c, palette }: Surface, run: SlotRun, { cellPx }: MapBox): void {
  outlinePath(c, run, cellPx);
  for (const [colour, widthPx] of [
    [palette.colour.paper, 8],
    [palette.colour.ink, 4],
  ] as const) {
    c.strokeStyle = colour;
    c.lineWidth = widthPx;
    c.stroke();
  }
  c.fillStyle = palette.colour.paper;
  fillRun(c, run, cellPx);
}

export function outlinePath(c: CanvasRenderingContext2D, span: SlotSpan, cellPx: number): void {
  c.beginPath();
  for (const corners of spanOutline(span)) {
    for (const [at, [column, row]] of corners.entries()) {
      if (at === 0) c.moveTo(column * cellPx, row * cellPx);
      else c.lineTo(column * cellPx, row * cellPx);
    }
    c.closePath();
  }
}

function drawDifference({ context: c, palette }: Surface, run: SlotRun, cellPx: number): void {
  c.fillStyle = patternFill(c, 'grid', withAlpha(palette.colour.paper, 0.25), palette.colour.ink);
  fillRun(c, run, cellPx);
  c.strokeStyle = palette.colour.ink;
  c.lineWidth = 1.5;
  for (const { column, row, columns, rows } of runRects(run)) {
    c.strokeRect(column * cellPx, row * cellPx, columns * cellPx, rows * cellPx);
  }
}

export function fillRun(c: CanvasRenderingContext2D, run: SlotSpan, cellPx: number): void {
  // Snap the cells' edges to device pixels, so that adjacent cells have no seam.
  const ratio = c.getTransform().a;
  const edge = (cells: number): number => Math.round(cells * cellPx * ratio) / ratio;
  for (const { column, row, columns, rows } of runRects(run)) {
    const x = edge(column);
    const y = edge(row);
    c.fillRect(x, y, edge(column + columns) - x, edge(row + rows) - y);
  }
}

function runFill(
  { context: c, palette }: Surface,
  shard: number,
  isUnassigned: boolean,
): CanvasPattern | string {
  const { colour } = palette;
  if (isUnassigned) return patternFill(c, 'grid', colour['paper-2'], colour['line-2']);
  const { hue, pattern } = shardMark(shard);
  return patternFill(c, pattern, palette.shard[hue] ?? colour.ink, withAlpha(colour.paper, 0.5));
}
