import type { Palette } from '../../../ui/palette.ts';

/**
 * Draws an 8 px crossed-out ring for a node that is down and therefore has no view of other nodes.
 * FAIL is drawn as a plain cross instead.
 */
export function drawGoneSign(
  c: CanvasRenderingContext2D,
  { colour }: Palette,
  x: number,
  y: number,
): void {
  c.strokeStyle = colour['ink-2'];
  c.lineWidth = 1.25;
  c.beginPath();
  c.arc(x, y, 3.5, 0, Math.PI * 2);
  c.moveTo(x - 4.5, y + 4.5);
  c.lineTo(x + 4.5, y - 4.5);
  c.stroke();
}
