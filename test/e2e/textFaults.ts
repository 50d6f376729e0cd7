/** Finds text that is cut off, too small, or drawn over other text or an arrow. */
import type { Page } from '@playwright/test';
import { contains, intersection, overlap } from './layout/boxes.ts';
import { measurePage } from './layout/measurePage.ts';
import type { Arrow, Box, Line, MeasuredPage } from './layout/MeasuredPage.ts';

const QUOTED_CHARS_MAX = 60;
/** Allows for rounding in a font size that is computed from `em` units or a transform. */
const SIZE_SLACK_PX = 0.05;

/** Finds the text of the whole page that is cut off or covered. */
export async function textFaultsOf(page: Page): Promise<readonly string[]> {
  return textFaultsIn(await measurePage(page));
}

export function textFaultsIn({ lines, arrows }: MeasuredPage): readonly string[] {
  const faults = lines.flatMap((line, at) => [
    ...cutsOf(line),
    ...lines
      .slice(at + 1)
      .filter((other) => linesOverlap(line, other))
      .map((other) => `${quoted(line)} overlaps ${quoted(other)}`),
    ...arrows
      .filter((arrow) => !line.isArrowLabel && crosses(arrow, line))
      .map(({ name }) => `the arrow “${name}” crosses ${quoted(line)}`),
  ]);
  return [...new Set(faults)];
}

export function smallTextIn({ lines }: MeasuredPage, minPx: number): readonly string[] {
  const examples = new Map<string, Line>();
  for (const line of lines.toReversed())
    if (line.sizePx < minPx - SIZE_SLACK_PX)
      examples.set(`${line.part} has text of ${line.sizePx.toFixed(1)} px`, line);
  return [...examples].map(([fault, line]) => `${fault}, below ${minPx} px: ${textOf(line)}`);
}

function cutsOf(line: Line): readonly string[] {
  const { box, reachable, card, frame } = line;
  if (!contains(reachable, box)) return [`${quoted(line)} is cut off`];
  if (card !== null && !contains(card, box)) return [`${quoted(line)} runs out of its card`];
  // A label may stand beside the bar that it names, but must not cross the bar's edge.
  const isOnEdge = frame !== null && overlap(frame, box) && !contains(frame, box);
  return isOnEdge ? [`${quoted(line)} runs out of its box`] : [];
}

/** Returns the part of a line that can meet an element of the given scroller. */
function exposedBox({ box, visible, reachable, scroller }: Line, otherScroller: number): Box {
  return intersection(box, scroller === otherScroller ? reachable : visible);
}

function linesOverlap(a: Line, b: Line): boolean {
  return overlap(a.box, b.box) && overlap(exposedBox(a, b.scroller), exposedBox(b, a.scroller));
}

function crosses({ points, scroller, visible, reachable }: Arrow, line: Line): boolean {
  const drawn = scroller === line.scroller ? reachable : visible;
  const { left, right, top, bottom } = intersection(exposedBox(line, scroller), drawn);
  return points.some(([x, y]) => x > left && x < right && y > top && y < bottom);
}

function textOf({ text }: Line): string {
  return `“${text.length > QUOTED_CHARS_MAX ? `${text.slice(0, QUOTED_CHARS_MAX)}…` : text}”`;
}

function quoted(line: Line): string {
  return `${textOf(line)} (${line.part})`;
}
