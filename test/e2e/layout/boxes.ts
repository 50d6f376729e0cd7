/** Compares boxes on the page. */
import type { Box } from './MeasuredPage.ts';

/** Allows for rounding to pixels, and for glyphs that do not fill their em box. */
const SLACK = { x: 1, y: 2 };

export function contains(outer: Box, inner: Box): boolean {
  return (
    inner.left >= outer.left - SLACK.x &&
    inner.right <= outer.right + SLACK.x &&
    inner.top >= outer.top - SLACK.y &&
    inner.bottom <= outer.bottom + SLACK.y
  );
}

/** The result has a negative width or height if the boxes are apart. */
export function intersection(a: Box, b: Box): Box {
  return {
    left: Math.max(a.left, b.left),
    right: Math.min(a.right, b.right),
    top: Math.max(a.top, b.top),
    bottom: Math.min(a.bottom, b.bottom),
  };
}

export function overlap(a: Box, b: Box): boolean {
  const { left, right, top, bottom } = intersection(a, b);
  return right - left > SLACK.x && bottom - top > SLACK.y;
}
