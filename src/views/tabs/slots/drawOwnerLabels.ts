/** Labels each area of the slot map with its owner and range, if they fit. */
import { GRID_SIDE, runRects } from '../../../charts/slots/slotGrid.ts';
import { rangeText, type SlotRun } from '../../../charts/slots/slotRanges.ts';
import type { Surface } from '../../../ui/LiveCanvas.tsx';
import { SMALL_TEXT_PX } from '../../../ui/textScale.ts';

export interface OwnerLabels {
  readonly runs: readonly SlotRun[];
  readonly nameOf: (owner: number) => string;
  /** Owners that are labelled even if their area is smaller than the label. */
  readonly marked: readonly number[];
}

const HEIGHT_PX = 18;
const PAD_PX = 4;

/** Draws the owner labels. The context's origin must be the top left corner of the map. */
export function drawOwnerLabels(surface: Surface, labels: OwnerLabels, cellPx: number): void {
  const { context: c, palette } = surface;
  const sidePx = GRID_SIDE * cellPx;
  c.font = `600 ${SMALL_TEXT_PX}px ${palette.sans}`;
  c.textAlign = 'center';
  c.textBaseline = 'middle';
  let freeFromPx = 0;
  for (const run of labels.runs) {
    const [area] = runRects(run).toSorted((a, b) => b.rows * b.columns - a.rows * a.columns);
    if (area === undefined) continue;
    const isTall = area.rows * cellPx >= HEIGHT_PX;
    if (!isTall && !labels.marked.includes(run.owner)) continue;
    const text = `${labels.nameOf(run.owner)}: ${rangeText(run)}`;
    const widthPx = Math.min(sidePx, c.measureText(text).width + 2 * PAD_PX);
    const left = clamp((area.column + area.columns / 2) * cellPx - widthPx / 2, sidePx - widthPx);
    const top = clamp((area.row + area.rows / 2) * cellPx - HEIGHT_PX / 2, sidePx - HEIGHT_PX);
    if (top < freeFromPx) continue;
    freeFromPx = top + HEIGHT_PX;
    c.fillStyle = palette.colour.paper;
    c.fillRect(left, top, widthPx, HEIGHT_PX);
    c.fillStyle = palette.colour.ink;
    c.fillText(text, left + widthPx / 2, top + HEIGHT_PX / 2 + 0.5, widthPx - PAD_PX);
  }
}

function clamp(px: number, maxPx: number): number {
  return Math.max(0, Math.min(maxPx, px));
}
