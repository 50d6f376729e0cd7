/**
 * Draws the timeline's fault row: a wedge for each fault, labels where they fit, a thin vertical
 * line through the node rows, and a horizontal bar for the duration of each link fault.
 */
import { ShapeKind } from '../../charts/timeline/ShapeList.ts';
import type { ShapeList } from '../../charts/timeline/ShapeList.ts';
import type { Row } from '../../charts/timeline/layoutRows.ts';
import type { Surface } from '../../ui/LiveCanvas.tsx';
import { withAlpha } from '../../ui/withAlpha.ts';
import { drawFaultWedge } from './drawGlyphs.ts';
import { faultLabels, type FaultMark } from './faultLabels.ts';

export interface FaultRow extends Row {
  /**
   * All faults in the visible time range. They cannot be read from the timeline's list of shapes,
   * because faults that fall on the same pixel share one marker there.
   */
  readonly marks: readonly FaultMark[];
  readonly labelOf: (seq: number) => string;
  readonly selectedSeq: number | null;
}

const INDENT_PX = 7;
const LABEL_GAP_PX = 8;

export function drawFaults(surface: Surface, shapes: ShapeList, row: FaultRow): void {
  const { context: c, palette } = surface;
  const { colour } = palette;
  c.font = `11px ${palette.sans}`;
  c.textBaseline = 'middle';
  c.textAlign = 'left';
  for (let at = 0; at < shapes.count; at++) {
    const kind = shapes.kinds[at];
    const x0 = shapes.boxes[at * 4] ?? 0;
    const x1 = shapes.boxes[at * 4 + 2] ?? 0;
    const seq = shapes.refs[at] ?? -1;
    const isSelected = seq === row.selectedSeq;
    if (kind === ShapeKind.faultSpan) {
      c.fillStyle = colour.ink;
      c.fillRect(x0, shapes.boxes[at * 4 + 1] ?? 0, x1 - x0, 1);
    }
    if (kind === ShapeKind.fault)
      drawFaultWedge(surface, (x0 + x1) / 2, row.yPx + row.heightPx, isSelected);
  }
  drawLabels(surface, row);
}

/**
 * Draws the fault labels. Only a labelled fault gets a vertical line through the node rows, because
 * many lines would hide those rows.
 */
function drawLabels({ context: c, palette: { colour }, height }: Surface, row: FaultRow): void {
  const widthOf = (text: string): number => INDENT_PX + c.measureText(text).width + LABEL_GAP_PX;
  const selected = row.marks.find(({ seq }) => seq === row.selectedSeq);
  const bottom = row.yPx + row.heightPx;
  for (const { xPx, text, firstSeq, lastSeq } of faultLabels(row.marks, row.labelOf, widthOf)) {
    const isSelected =
      selected !== undefined && selected.seq >= firstSeq && selected.seq <= lastSeq;
    c.fillStyle = isSelected ? colour.selected : withAlpha(colour.ink, 0.3);
    c.fillRect((isSelected ? selected.xPx : xPx) - 0.5, bottom, 1, height - bottom);
    c.fillStyle = isSelected ? colour.selected : colour.ink;
    c.fillText(text, xPx + INDENT_PX, row.yPx + 7.5);
  }
}
