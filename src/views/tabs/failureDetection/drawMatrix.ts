/**
 * Draws the failure detection matrix on a canvas: labels, a symbol per cell, disconnected links,
 * and highlights on the columns of nodes that the observers disagree about.
 */
import { isObserving, readBelief } from '../../../charts/failureDetection/beliefMatrix.ts';
import { labelledPlaces } from '../../../charts/failureDetection/labelledPlaces.ts';
import { Belief } from '../../../protocol/Frame.ts';
import type { Surface } from '../../../ui/LiveCanvas.tsx';
import { SMALL_TEXT_PX } from '../../../ui/textScale.ts';
import { withAlpha } from '../../../ui/withAlpha.ts';
import type { BeliefTable } from './beliefTable.ts';
import { drawBeliefSign } from './drawBeliefSign.ts';
import { drawGoneSign } from './drawGoneSign.ts';
import { matrixSpace } from './matrixSpace.ts';
import type { MatrixSpace } from './matrixSpace.ts';

const DOTS_MIN_PX = 14;
/** The line height of labels. Node names have no descenders, so the lines need no leading. */
const LABEL_LINE_PX = SMALL_TEXT_PX;
const LABEL_GAP_PX = 2;

export interface MatrixFacts {
  readonly table: BeliefTable;
  readonly labelOf: (place: number) => string;
  /** The selected node. */
  readonly selected: number | null;
  readonly focused: { readonly row: number; readonly column: number } | null;
}

export function drawMatrix(surface: Surface, facts: MatrixFacts): void {
  const { table } = facts;
  const space = matrixSpace(surface.width, surface.height, table.order.length);
  drawDisputes(surface, table, space);
  drawSelection(surface, facts, space);
  drawLabels(surface, facts, space);
  for (let row = 0; row < space.count; row++) {
    for (let column = 0; column < space.count; column++)
      drawCell(surface, table, space, row, column);
  }
  drawLines(surface, space);
  drawFocus(surface, facts, space);
}

function drawCell(
  surface: Surface,
  table: BeliefTable,
  { left, top, cellPx }: MatrixSpace,
  row: number,
  column: number,
): void {
  const { context: c, palette } = surface;
  const [observer = 0, subject = 0] = [table.order[row], table.order[column]];
  const x = left + column * cellPx;
  const y = top + row * cellPx;
  if (observer === subject) {
    c.fillStyle = palette.colour['paper-3'];
    return c.fillRect(x, y, cellPx, cellPx);
  }
  const { belief, isLinked } = readBelief(table.beliefs, table.nodeCount, observer, subject);
  // When the cells are small, leave healthy cells blank so that PFAIL and FAIL flags stand out.
  if (belief === Belief.fine && cellPx < DOTS_MIN_PX) return;
  c.globalAlpha = isObserving(table.nodes, observer) ? 1 : 0.35;
  drawBeliefSign(c, palette, belief, { x: x + cellPx / 2, y: y + cellPx / 2, size: cellPx });
  if (!isLinked && belief !== Belief.unknown && cellPx >= 12) drawNoLink(surface, x, y, cellPx);
  c.globalAlpha = 1;
}

/** Marks a cell's corner to show that the observer has no connected link to the subject. */
function drawNoLink({ context: c, palette }: Surface, x: number, y: number, cellPx: number): void {
  const corner = Math.max(4, cellPx * 0.24);
  c.strokeStyle = palette.colour['ink-3'];
  c.lineWidth = 1;
  c.beginPath();
  c.moveTo(x + cellPx - corner - 2, y + 2.5);
  c.lineTo(x + cellPx - 2, y + 2.5 + corner);
  c.stroke();
}

function isDisputed({ disputes }: BeliefTable, node: number): boolean {
  return disputes.some(({ subject }) => subject === node);
}

function drawDisputes(
  { context: c, palette }: Surface,
  table: BeliefTable,
  space: MatrixSpace,
): void {
  const { left, top, cellPx, count } = space;
  table.order.forEach((subject, column) => {
    if (!isDisputed(table, subject)) return;
    c.fillStyle = withAlpha(palette.colour.suspect, 0.13);
    c.fillRect(left + column * cellPx, 2, cellPx, top - 2 + count * cellPx);
  });
}

function drawSelection(
  { context: c, palette }: Surface,
  { table, selected }: MatrixFacts,
  { left, top, cellPx, count }: MatrixSpace,
): void {
  const at = table.order.indexOf(selected ?? -1);
  if (at < 0) return;
  c.fillStyle = palette.colour['selected-soft'];
  c.fillRect(0, top + at * cellPx, left + count * cellPx, cellPx);
}

/**
 * Returns a label's priority. Selected and disputed nodes come first, then initial masters such as
 * A, then replicas such as A/1.
 */
function rankLabel(facts: MatrixFacts, node: number, at: number): number {
  if (node === facts.selected || isDisputed(facts.table, node)) return 0;
  return facts.labelOf(at).includes('/') ? Infinity : 1;
}

function drawLabels(
  { context: c, palette }: Surface,
  facts: MatrixFacts,
  space: MatrixSpace,
): void {
  const { left, top, cellPx, count } = space;
  const ranks = facts.table.order.map((node, at) => rankLabel(facts, node, at));
  const rows = labelledPlaces(ranks, Math.ceil(LABEL_LINE_PX / cellPx));
  c.font = `${SMALL_TEXT_PX}px ${palette.sans}`;
  const widestPx = Math.max(...ranks.map((_, at) => c.measureText(facts.labelOf(at)).width));
  const columns = labelledPlaces(ranks, Math.ceil((widestPx + LABEL_GAP_PX) / cellPx));
  c.textBaseline = 'middle';
  for (let at = 0; at < count; at++) {
    const label = facts.labelOf(at);
    const node = facts.table.order[at] ?? -1;
    const y = top + (at + 0.5) * cellPx;
    c.fillStyle = palette.colour['ink-2'];
    c.textAlign = 'right';
    if (rows.has(at)) {
      c.fillText(label, left - 8, y + 0.5);
      if (!isObserving(facts.table.nodes, node))
        drawGoneSign(c, palette, left - 16 - c.measureText(label).width, y);
    }
    c.textAlign = 'center';
    const x = left + (at + 0.5) * cellPx;
    if (columns.has(at)) c.fillText(label, x, top - 9);
    if (!isDisputed(facts.table, node)) continue;
    c.fillStyle = palette.colour.ink;
    c.font = `600 ${SMALL_TEXT_PX}px ${palette.sans}`;
    c.fillText('≠', x, 11);
    c.font = `${SMALL_TEXT_PX}px ${palette.sans}`;
  }
}

function drawLines(
  { context: c, palette }: Surface,
  { left, top, cellPx, count }: MatrixSpace,
): void {
  const side = cellPx * count;
  c.fillStyle = palette.colour.line;
  for (let at = 0; at <= count; at++) {
    c.fillRect(left, top + at * cellPx, side, 1);
    c.fillRect(left + at * cellPx, top, 1, side);
  }
}

function drawFocus(
  { context: c, palette }: Surface,
  { focused }: MatrixFacts,
  { left, top, cellPx }: MatrixSpace,
): void {
  if (focused === null) return;
  c.strokeStyle = palette.colour.selected;
  c.lineWidth = 2;
  c.strokeRect(
    left + focused.column * cellPx + 1,
    top + focused.row * cellPx + 1,
    cellPx - 1,
    cellPx - 1,
  );
}
