/** The shapes that show a network fault among the dots of a large cluster. */
import { polygonHull } from 'd3-polygon';
import type { Point } from '../hitTest.ts';
import type { LargeView } from './camera.ts';

export interface PartitionLine {
  readonly shape: 'line' | 'fence';
  /** The two ends of a line, or the corners of a closed outline, with the first one repeated. */
  readonly points: readonly Point[];
  /** The width of a partition's gap, in px. */
  readonly width: number;
  /** The position of the drag handle and the close button. */
  readonly handle: Point;
  /** Unit vector from the `from` side to the `to` side. */
  readonly across: Point;
}

const GAP_MIN_PX = 4;
const GAP_MAX_PX = 32;
/** The distance from the edge of the drawing, in px, at which a handle is fully visible. */
const EDGE = 14;

/** @param distance between the centres of the nearest dots on the two sides */
export function gapWidth({ radius }: LargeView, distance: number): number {
  return Math.max(GAP_MIN_PX, Math.min(GAP_MAX_PX, (distance - 2 * radius) * 0.6));
}

/**
 * Returns the straight line that separates two groups of dots best, or null if there is none. If
 * every node is in one of the groups, the line crosses the whole drawing. Otherwise it is only long
 * enough to separate the two groups.
 */
export function lineBetween(
  view: LargeView,
  from: readonly Point[],
  to: readonly Point[],
): PartitionLine | null {
  const [gap] = directionsBetween(from, to)
    .map((across) => {
      const high = Math.max(...from.map((place) => along(place, across)));
      const low = Math.min(...to.map((place) => along(place, across)));
      return { across, at: (low + high) / 2, distance: low - high };
    })
    .toSorted((a, b) => b.distance - a.distance);
  if (gap === undefined || gap.distance < 1e-6) return null;
  const { across, at, distance } = gap;
  const base = { x: across.x * at, y: across.y * at };
  const run = { x: -across.y, y: across.x };
  const parted = [...from, ...to].map((place) => along(place, run));
  const margin = parted.length === view.places.length ? Infinity : view.pitch / 2;
  const [low, high] = clip(base, run, view.width, view.height);
  const start = Math.max(low, Math.min(...parted) - margin);
  const end = Math.min(high, Math.max(...parted) + margin);
  if (start >= end) return null;
  const pointAt = (t: number): Point => ({ x: base.x + run.x * t, y: base.y + run.y * t });
  const points = [pointAt(start), pointAt(end)];
  const handle = pointAt((start + end) / 2);
  return { shape: 'line', points, width: gapWidth(view, distance), handle, across };
}

/**
 * Returns the directions to try. If any straight line separates two groups, then one does that is
 * parallel to an edge of a group's convex hull. Two single dots have no edges.
 */
function directionsBetween(from: readonly Point[], to: readonly Point[]): readonly Point[] {
  const [a, b] = [from[0], to[0]];
  if (a === undefined || b === undefined) return [];
  const normals = [from, to].flatMap((group) => {
    const points = group.map(({ x, y }): [number, number] => [x, y]);
    const hull = polygonHull(points) ?? points;
    return hull.flatMap(([x, y], at) => {
      const [toX, toY] = hull.at(at - 1) ?? [x, y];
      return [1, -1].map((sign) => ({ x: sign * (toY - y), y: sign * (x - toX) }));
    });
  });
  return [{ x: b.x - a.x, y: b.y - a.y }, ...normals].flatMap(({ x, y }) => {
    const length = Math.hypot(x, y);
    return length === 0 ? [] : [{ x: x / length, y: y / length }];
  });
}

function along(at: Point, direction: Point): number {
  return at.x * direction.x + at.y * direction.y;
}

function clip(base: Point, run: Point, width: number, height: number): readonly [number, number] {
  let low = -1e6;
  let high = 1e6;
  for (const [at, speed, min, max] of [
    [base.x, run.x, EDGE, width - EDGE],
    [base.y, run.y, EDGE, height - EDGE],
  ] as const) {
    if (Math.abs(speed) < 1e-9) continue;
    const one = (min - at) / speed;
    const two = (max - at) / speed;
    low = Math.max(low, Math.min(one, two));
    high = Math.min(high, Math.max(one, two));
  }
  return [low, high];
}

/**
 * Returns a square around one dot, halfway to its neighbours.
 *
 * @param isFrom whether the dot is the fault's `from` side
 */
export function fenceAround(view: LargeView, { x, y }: Point, isFrom: boolean): PartitionLine {
  const half = view.pitch / 2;
  const [left, right, top, bottom] = [x - half, x + half, y - half, y + half];
  const points = [
    { x: left, y: top },
    { x: right, y: top },
    { x: right, y: bottom },
    { x: left, y: bottom },
    { x: left, y: top },
  ];
  const handle = {
    x: right > view.width - EDGE ? left : right,
    y: top < EDGE ? bottom : top,
  };
  const outwards = handle.y === top ? -1 : 1;
  const across = { x: 0, y: isFrom ? outwards : -outwards };
  return { shape: 'fence', points, width: gapWidth(view, view.pitch), handle, across };
}

/** Returns the distance from a point to the partition line, in px. */
export function distanceToPartitionLine({ points: ends }: PartitionLine, at: Point): number {
  let best = Infinity;
  for (let i = 1; i < ends.length; i++) {
    const a = ends[i - 1];
    const b = ends[i];
    if (a && b) best = Math.min(best, distanceToSegment(a, b, at));
  }
  return best;
}

function distanceToSegment(a: Point, b: Point, at: Point): number {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const length2 = dx * dx + dy * dy || 1;
  const t = Math.max(0, Math.min(1, ((at.x - a.x) * dx + (at.y - a.y) * dy) / length2));
  return Math.hypot(at.x - a.x - dx * t, at.y - a.y - dy * t);
}
