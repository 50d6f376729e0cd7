/**
 * Draws the area chart of failure flags in a large cluster: grey for healthy, hatched for FAIL,
 * dotted for PFAIL, and a line where only a single node is flagged.
 */
import type { ObserverVerdict } from '../../../../charts/failureDetection/groupObservers.ts';
import {
  layoutAreas,
  type DescribedGroup,
} from '../../../../charts/failureDetection/layoutAreas.ts';
import { SMALL_TEXT_PX } from '../../../../ui/textScale.ts';
import { patternFill } from '../../../../ui/patternFill.ts';
import type { Surface } from '../../../../ui/Surface.ts';

const PATTERNS = { fail: 'hatch', pfail: 'dots', strange: 'rows' } as const;
const LINES = { fail: 'ink', pfail: 'suspect-mark', strange: 'ink-2' } as const;
const LABELS_PX = 17;

function verdictFill(
  { context, palette: { colour } }: Surface,
  verdict: ObserverVerdict,
  isLine: boolean,
): CanvasPattern | string {
  if (isLine) return colour[LINES[verdict]];
  return patternFill(context, PATTERNS[verdict], colour.paper, colour['ink-2'], 0.75);
}

/**
 * @param labels the label to draw above each group of columns (band); if empty, the label row is
 *   omitted
 */
export function drawAreas(
  surface: Surface,
  bands: readonly (readonly number[])[],
  groups: readonly DescribedGroup[],
  labels: readonly string[],
): void {
  const { context: c, palette, width } = surface;
  const top = labels.length > 0 ? LABELS_PX : 0;
  const height = surface.height - top;
  const layout = layoutAreas(bands, groups, { width, height });
  c.fillStyle = palette.colour['paper-3'];
  c.fillRect(0, top, width, height);
  const paint = (isLine: boolean): void => {
    for (const area of layout.areas) {
      if (area.isLine !== isLine) continue;
      // Snap to whole pixels, because thin areas that share a pixel would show visible seams.
      const left = Math.floor(area.x);
      const right = Math.ceil(area.x + area.width - 1e-6);
      c.fillStyle = verdictFill(surface, area.verdict, isLine);
      c.fillRect(left, top + area.y, isLine ? area.width : right - left, area.height);
    }
  };
  paint(false);
  c.fillStyle = palette.colour.paper;
  for (const { x } of layout.bands.slice(1)) c.fillRect(Math.round(x) - 1, top, 2, height);
  for (const { y } of layout.rows.slice(1)) c.fillRect(0, top + Math.round(y) - 1, width, 2);
  paint(true);
  c.font = `${SMALL_TEXT_PX}px ${palette.sans}`;
  c.textBaseline = 'top';
  c.fillStyle = palette.colour['ink-2'];
  layout.bands.forEach(({ x, width: room }, at) => {
    const label = labels[at] ?? '';
    if (c.measureText(label).width <= room - 3) c.fillText(label, x + (at > 0 ? 1 : 0), 2);
  });
}

/**
 * Draws the colour swatch that precedes a statement about flagged nodes and matches their area in
 * the chart.
 */
export function drawSwatch(surface: Surface, verdict: ObserverVerdict, isLine: boolean): void {
  const { context: c, palette, width, height } = surface;
  c.fillStyle = verdictFill(surface, verdict, isLine);
  if (isLine) return c.fillRect(width / 2 - 1, 0, 2.5, height);
  c.fillRect(0, 0, width, height);
  c.strokeStyle = palette.colour['line-3'];
  c.lineWidth = 1;
  c.strokeRect(0.5, 0.5, width - 1, height - 1);
}
