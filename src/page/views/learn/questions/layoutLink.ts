/** Measures the named shapes of a thumbnail, and connects their edges. */
import { assert } from '../../../../model/base/assert.ts';
import type { Point } from '../../../charts/hitTest.ts';
import type { ThumbnailAnchor, ShapeOf, ThumbnailShape } from './shapes.ts';

interface Bounds extends Point {
  readonly width: number;
  readonly height: number;
}

type NamedShape = Extract<ThumbnailShape, { name: string }>;

export const SENTINEL_RADIUS = 18;
/** The mean width of a tag's capital letter, and of any other character. */
const CAPITAL_WIDTH = 9.6;
const LETTER_WIDTH = 7.4;
/** The distance between a shape and the end of a link. */
const CLEARANCE = 3;

/** Returns a shape's centre and size. */
export function boundsOf(shape: NamedShape): Bounds {
  if (shape.kind === 'card') {
    const [left, top, width, height] = shape.box;
    return { x: left + width / 2, y: top + height / 2, width, height };
  }
  const [x, y] = shape.at;
  if (shape.kind === 'sentinelNode')
    return { x, y, width: 2 * SENTINEL_RADIUS, height: 2 * SENTINEL_RADIUS };
  if (shape.kind === 'node')
    return shape.keys === undefined
      ? { x, y, width: 64, height: 28 }
      : { x, y, width: 96, height: 46 };
  const capitals = shape.name.replaceAll(/[^A-Z]/g, '').length;
  const textWidth = capitals * CAPITAL_WIDTH + (shape.name.length - capitals) * LETTER_WIDTH;
  return { x, y, width: textWidth + (shape.look === 'label' ? 0 : 18), height: 24 };
}

/** Returns the two ends of a straight line between the edges of the shapes that a link names. */
export function layoutLink(
  { from, to }: ShapeOf<'link'>,
  shapes: readonly ThumbnailShape[],
): readonly [Point, Point] {
  const start = findBounds(from, shapes);
  const end = findBounds(to, shapes);
  return [findEdge(start, end), findEdge(end, start)];
}

function findBounds(end: ThumbnailAnchor, shapes: readonly ThumbnailShape[]): Bounds {
  if (typeof end !== 'string') return { x: end[0], y: end[1], width: 0, height: 0 };
  const shape = shapes.find((one): one is NamedShape => 'name' in one && one.name === end);
  assert(shape !== undefined, 'a link names a shape of its thumbnail');
  return boundsOf(shape);
}

/** Returns the point at which the line to a target leaves a shape. Only a Sentinel is as high as it is wide. */
function findEdge({ x, y, width, height }: Bounds, target: Point): Point {
  const dx = target.x - x;
  const dy = target.y - y;
  if (width === 0) return { x, y };
  const share =
    width === height
      ? (width / 2 + CLEARANCE) / Math.hypot(dx, dy)
      : Math.min((width / 2 + CLEARANCE) / Math.abs(dx), (height / 2 + CLEARANCE) / Math.abs(dy));
  return { x: x + dx * share, y: y + dy * share };
}
