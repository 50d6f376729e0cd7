/**
 * Draws overlays on the slot map for the selected slots, the slots that have not been migrated yet,
 * and open (MIGRATING or IMPORTING) slots.
 */
import { GRID_SIDE, slotCell } from '../../../charts/slots/slotGrid.ts';
import { countSlots, type SlotSpan } from '../../../charts/slots/slotSpans.ts';
import type { ColourName } from '../../../ui/palette.ts';
import type { Surface } from '../../../ui/LiveCanvas.tsx';
import { SMALL_TEXT_PX } from '../../../ui/textScale.ts';
import { withAlpha } from '../../../ui/withAlpha.ts';
import { fillRun, mapBox, outlinePath, type MapBox } from './drawSlots.ts';

export interface MoveMarks {
  readonly chosen: readonly SlotSpan[];
  /** The slots that redis-cli has not migrated yet. */
  readonly toGo: readonly SlotSpan[];
  /** A label with the slot count, drawn inside the largest slot range. */
  readonly label: string;
  readonly open: readonly number[];
  /**
   * The open (MIGRATING or IMPORTING) slot that the detail view shows, or null if there is none.
   */
  readonly shown: number | null;
  readonly isLeftOpen: boolean;
}

/** Maximum number of slot ranges to outline. More outlines would merge into a solid grey area. */
const SPANS_MAX = 400;
const HANDLE_PX = 5;
const OPEN_PX = 11;
/** If the map is narrower than this, the slot's detail view is placed below it. */
const WIDE_PX = 270;

export function drawMoves(surface: Surface, marks: MoveMarks, gapPx: number): void {
  const { context: c, palette, width, height } = surface;
  const box = mapBox(width - gapPx, height);
  const { selected, paper } = palette.colour;
  c.save();
  c.translate(box.xPx, box.yPx);
  c.fillStyle = withAlpha(paper, 0.35);
  for (const span of marks.chosen) fillRun(c, span, box.cellPx);
  for (const span of marks.toGo.slice(0, SPANS_MAX)) outline(surface, box, span, selected, [5, 3]);
  for (const span of marks.chosen) {
    outline(surface, box, span, selected, []);
    if (span.to - span.from >= GRID_SIDE) drawHandles(surface, box, span);
  }
  drawLabel(surface, box, marks);
  c.restore();
  drawOpen(surface, box, marks);
}

function outline(
  { context: c, palette }: Surface,
  { cellPx }: MapBox,
  span: SlotSpan,
  colour: string,
  dash: readonly number[],
): void {
  outlinePath(c, span, cellPx);
  c.setLineDash([]);
  c.lineWidth = 5;
  c.strokeStyle = palette.colour.paper;
  c.stroke();
  c.setLineDash([...dash]);
  c.lineWidth = 2;
  c.strokeStyle = colour;
  c.stroke();
  c.setLineDash([]);
}

function drawHandles({ context: c, palette }: Surface, { cellPx }: MapBox, span: SlotSpan): void {
  const start = slotCell(span.from);
  const end = slotCell(span.to);
  for (const [column, row] of [
    [start.column, start.row],
    [end.column + 1, end.row + 1],
  ] as const) {
    c.beginPath();
    c.arc(column * cellPx, row * cellPx, HANDLE_PX, 0, 7);
    c.fillStyle = palette.colour.paper;
    c.fill();
    c.lineWidth = 2;
    c.strokeStyle = palette.colour.selected;
    c.stroke();
  }
}

/** Draws the slot count in the middle of the largest slot range, unless it does not fit. */
function drawLabel({ context: c, palette }: Surface, { cellPx }: MapBox, marks: MoveMarks): void {
  const spans = [...marks.chosen, ...marks.toGo];
  const largest = spans.toSorted((a, b) => countSlots([b]) - countSlots([a]))[0];
  if (marks.label === '' || largest === undefined) return;
  const first = slotCell(largest.from).row;
  const last = slotCell(largest.to).row + 1;
  c.font = `600 ${SMALL_TEXT_PX}px ${palette.sans}`;
  const widthPx = c.measureText(marks.label).width + 12;
  const middle = ((first + last) / 2) * cellPx;
  if ((last - first) * cellPx < 22 || widthPx > GRID_SIDE * cellPx) return;
  const left = (GRID_SIDE * cellPx - widthPx) / 2;
  c.fillStyle = palette.colour.paper;
  c.beginPath();
  c.roundRect(left, middle - 9, widthPx, 18, 3);
  c.fill();
  c.fillStyle = palette.colour.ink;
  c.textAlign = 'center';
  c.textBaseline = 'middle';
  c.fillText(marks.label, left + widthPx / 2, middle + 0.5);
}

/**
 * Draws an enlarged frame around each open slot, and a line from the shown slot to its detail view.
 */
function drawOpen(surface: Surface, box: MapBox, marks: MoveMarks): void {
  const { context: c, palette, width } = surface;
  const token: ColourName = marks.isLeftOpen ? 'suspect-mark' : 'ink';
  const colour = palette.colour[token];
  for (const slot of marks.open) {
    const { column, row } = slotCell(slot);
    const x = box.xPx + (column + 0.5) * box.cellPx;
    const y = box.yPx + (row + 0.5) * box.cellPx;
    c.lineWidth = 1.5;
    c.strokeStyle = colour;
    if (slot === marks.shown && width >= WIDE_PX) {
      c.beginPath();
      c.moveTo(x + OPEN_PX / 2, y);
      c.lineTo(width, 0.75);
      c.stroke();
    }
    c.fillStyle = palette.colour.paper;
    c.fillRect(x - OPEN_PX / 2 - 1, y - OPEN_PX / 2 - 1, OPEN_PX + 2, OPEN_PX + 2);
    c.lineWidth = 2.5;
    c.strokeRect(x - OPEN_PX / 2, y - OPEN_PX / 2, OPEN_PX, OPEN_PX);
    c.fillStyle = colour;
    c.fillRect(x - 1.5, y - 2.5, 3, 5);
  }
}
