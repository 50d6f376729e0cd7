/**
 * Draws the overlay lines: the cursor, the hover line, and the selected event's chain of causes.
 */
import { timeToPx } from '../../charts/time/TimeView.ts';
import type { TimeView } from '../../charts/time/TimeView.ts';
import type { Row } from '../../charts/timeline/layoutRows.ts';
import type { Surface } from '../../ui/LiveCanvas.tsx';
import { withAlpha } from '../../ui/withAlpha.ts';

export interface CursorFacts {
  readonly view: TimeView;
  readonly axis: Row;
  readonly cursorUs: number;
  readonly hoverUs: number | null;
  /** Whether the run has been rewound, so that times after the cursor are known. */
  readonly isPast: boolean;
  /** The points of the selected event's chain of causes, oldest first. */
  readonly chain: readonly { readonly atUs: number; readonly y: number }[];
}

export function drawCursor(surface: Surface, facts: CursorFacts): void {
  const { context: c, palette, width, height } = surface;
  const { view, hoverUs, cursorUs, axis } = facts;
  drawChain(surface, facts);
  if (hoverUs !== null) {
    const x = Math.round(timeToPx(view, hoverUs, width));
    c.fillStyle = palette.colour['line-3'];
    c.fillRect(x, axis.heightPx, 1, height);
  }
  const x = Math.round(timeToPx(view, cursorUs, width));
  if (x < -60 || x > width + 60) return;
  if (facts.isPast) {
    c.fillStyle = withAlpha(palette.colour.paper, 0.55);
    c.fillRect(x, axis.heightPx, width - x, height);
  }
  c.fillStyle = palette.colour.selected;
  c.fillRect(x - 0.75, axis.heightPx - 2, 1.5, height);
}

/**
 * Draws the selected event's chain of causes as a line across the node rows, with a ring at each
 * event. The selected event's ring is filled.
 */
function drawChain({ context: c, palette, width }: Surface, { chain, view }: CursorFacts): void {
  if (chain.length === 0) return;
  const points = chain.map(({ atUs, y }) => ({ x: timeToPx(view, atUs, width), y }));
  c.strokeStyle = palette.colour.selected;
  c.lineWidth = 1.5;
  c.beginPath();
  points.forEach(({ x, y }, at) => {
    const previous = points[at - 1];
    if (previous === undefined) c.moveTo(x, y);
    else c.bezierCurveTo((previous.x + x) / 2, previous.y, (previous.x + x) / 2, y, x, y);
  });
  c.stroke();
  points.forEach(({ x, y }, at) => {
    const isLast = at === points.length - 1;
    c.beginPath();
    c.arc(x, y, isLast ? 4.5 : 2.5, 0, Math.PI * 2);
    c.fillStyle = isLast ? palette.colour.selected : palette.colour.paper;
    c.fill();
    c.stroke();
  });
}
