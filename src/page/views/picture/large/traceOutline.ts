import type { Point } from '../../../charts/hitTest.ts';

/**
 * Adds a polygon to a canvas's path. `Path2D` would do the same, but the SVG export cannot read it.
 *
 * @param outline an SVG path of the form `Mx yLx y…Z`
 */
export function traceOutline(
  context: CanvasRenderingContext2D,
  outline: string,
  origin: Point = { x: 0, y: 0 },
  scale = 1,
): void {
  for (const [, command, x, y] of outline.matchAll(/([ML])([^ ]+) ([^LZ]+)/g))
    context[command === 'M' ? 'moveTo' : 'lineTo'](
      origin.x + Number(x) * scale,
      origin.y + Number(y) * scale,
    );
  context.closePath();
}
