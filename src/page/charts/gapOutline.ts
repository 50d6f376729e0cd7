import type { Point } from './hitTest.ts';

/** The depth of a tooth, and the length of one of its two slopes, as shares of the gap's width. */
const TOOTH_DEPTH = 0.3;
const SLOPE_LENGTH = 0.65;

/**
 * The SVG path of a partition's gap: a zigzag band that is centred on the line between two points.
 * Fill it with the colour `--gap`.
 *
 * @param width the distance between the two edges, in the unit of the points. With its teeth, the
 * band is 1.3 times as wide.
 */
export function gapOutline(from: Point, to: Point, width: number): string {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  if (length === 0 || width <= 0) return '';
  const along = { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
  // A whole number of teeth makes both ends alike.
  const slopes = 2 * Math.max(1, Math.round(length / (2 * SLOPE_LENGTH * width)));
  const edge = (offset: number): string[] =>
    Array.from({ length: slopes + 1 }, (_, corner) => {
      const distance = (length * corner) / slopes;
      const across = offset + ((corner % 2) - 0.5) * TOOTH_DEPTH * width;
      const x = from.x + along.x * distance + along.y * across;
      const y = from.y + along.y * distance - along.x * across;
      return `${Number(x.toFixed(3))} ${Number(y.toFixed(3))}`;
    });
  return `M${[...edge(-width / 2), ...edge(width / 2).toReversed()].join('L')}Z`;
}
