/** A link's course through the picture, as a list of points. */
import type { Point } from '../hitTest.ts';
import { boxAround, clamp, overlaps, type Box } from './Box.ts';

export type Route = readonly Point[];

const CURVE_STEPS = 24;
const CORNER_STEPS = 5;
const CORNER_RADIUS = 0.8;

/** Samples the Bézier curve that has these control points. */
export function curve(controls: Route, steps = CURVE_STEPS): Route {
  return Array.from({ length: steps + 1 }, (_, step) => {
    let points = controls;
    while (points.length > 1) {
      const outer = points;
      points = outer.slice(1).map((to, at) => between(outer[at] as Point, to, step / steps));
    }
    return points[0] as Point;
  });
}

export function withRoundCorners(points: Route, radiusMax = CORNER_RADIUS): Route {
  const corners = points.filter(
    (point, at) => at === 0 || distance(points[at - 1] ?? point, point) > 0,
  );
  return corners.flatMap((corner, at) => {
    const before = corners[at - 1];
    const after = corners[at + 1];
    if (before === undefined || after === undefined) return [corner];
    const reach = Math.min(distance(before, corner), distance(corner, after)) / 2;
    const radius = Math.min(radiusMax, reach);
    const towards = (end: Point): Point => between(corner, end, radius / distance(corner, end));
    return curve([towards(before), corner, towards(after)], CORNER_STEPS);
  });
}

export function lengthOf(route: Route): number {
  return route.reduce((sum, point, at) => sum + distance(route[at - 1] ?? point, point), 0);
}

export interface Heading extends Point {
  /** The direction of travel, in radians. */
  readonly angle: number;
}

/**
 * @param progress from 0 at the route's start to 1 at its end
 * @param whole the route's length
 */
export function pointAlong(route: Route, progress: number, whole = lengthOf(route)): Heading {
  let left = whole * progress;
  for (let at = 1; ; at++) {
    const from = route[at - 1] as Point;
    const to = route[at] as Point;
    const length = distance(from, to);
    if (left < length || at === route.length - 1) {
      const angle = Math.atan2(to.y - from.y, to.x - from.x);
      return { ...between(from, to, length === 0 ? 0 : Math.min(1, left / length)), angle };
    }
    left -= length;
  }
}

export function pathOf(route: Route): string {
  return `M${route.map(({ x, y }) => `${x.toFixed(2)} ${y.toFixed(2)}`).join('L')}`;
}

/** The arrowhead at the end of a route, or `inset` before it. */
export function headOf(route: Route, size: number, inset = 0): Route {
  const { x, y, angle } = pointAlong(route, Math.max(0, 1 - inset / lengthOf(route)));
  const barb = (turn: number): Point => ({
    x: x - size * Math.cos(angle + turn),
    y: y - size * Math.sin(angle + turn),
  });
  return [barb(0.6), { x, y }, barb(-0.6)];
}

const LABEL_SHIFTS = [0, 0.1, -0.1, 0.2, -0.2, 0.3, -0.3, 0.4, -0.4];

/** Finds a place on a route, near `progress`, where a label touches none of the `taken` boxes. */
export function freePlaceOn(
  route: Route,
  progress: number,
  size: Pick<Box, 'width' | 'height'>,
  taken: readonly Box[],
  within: Pick<Box, 'width' | 'height'>,
): Box | null {
  const places = LABEL_SHIFTS.map((shift) => progress + shift)
    .filter((at) => at >= 0 && at <= 1)
    .map((at) => boxAround(pointAlong(route, at), size.width, size.height));
  return places.find((box) => isFree(box, taken, within)) ?? null;
}

/** Enough places along a route to find the gap between two rows of cards. */
const FINE_STEPS = 48;
/** How far a label may be moved to the side of its route, as shares of its width. */
const SIDE_SHIFTS = [0, -0.1, 0.1, -0.2, 0.2, -0.3, 0.3, -0.4, 0.4];

/**
 * Finds a place for the label of a route that runs close to a card or to the picture's edge, where a
 * centred label has no room. The label still touches its route.
 */
export function freePlaceAlongside(
  route: Route,
  progress: number,
  size: Pick<Box, 'width' | 'height'>,
  taken: readonly Box[],
  within: Pick<Box, 'width' | 'height'>,
): Box | null {
  const shares = Array.from({ length: FINE_STEPS - 1 }, (_, step) => (step + 1) / FINE_STEPS);
  for (const share of shares.toSorted((a, b) => Math.abs(a - progress) - Math.abs(b - progress))) {
    const box = freePlaceAt(pointAlong(route, share), size, taken, within);
    if (box !== null) return box;
  }
  return null;
}

/** Finds a place below or above the middle of a route that is too short for its label. */
export function freePlaceNear(
  route: Route,
  size: Pick<Box, 'width' | 'height'>,
  taken: readonly Box[],
  within: Pick<Box, 'width' | 'height'>,
): Box | null {
  const { x, y } = pointAlong(route, 0.5);
  const places = [1, -1, 2, -2].map((steps) =>
    freePlaceAt({ x, y: y + steps * size.height }, size, taken, within),
  );
  return places.find((box) => box !== null) ?? null;
}

/** Finds a free place for a label that covers a point, by moving the label to the left or the right. */
export function freePlaceAt(
  point: Point,
  size: Pick<Box, 'width' | 'height'>,
  taken: readonly Box[],
  within: Pick<Box, 'width' | 'height'>,
): Box | null {
  const centred = boxAround(point, size.width, size.height);
  const places = SIDE_SHIFTS.map((shift) => ({
    ...centred,
    x: clamp(centred.x + shift * size.width, 0, within.width - size.width),
  }));
  return places.find((box) => isFree(box, taken, within)) ?? null;
}

export function isFree(
  box: Box,
  taken: readonly Box[],
  within: Pick<Box, 'width' | 'height'>,
): boolean {
  const { x, y, width, height } = box;
  const isInside = x >= 0 && y >= 0 && x + width <= within.width && y + height <= within.height;
  return isInside && !taken.some((one) => overlaps(box, one));
}

function between(from: Point, to: Point, share: number): Point {
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

function distance(from: Point, to: Point): number {
  return Math.hypot(to.x - from.x, to.y - from.y);
}

/** A curve that leaves and arrives horizontally. */
export function bend(from: Point, to: Point, share = 0.5): Route {
  if (from.y === to.y) return [from, to];
  const x = from.x + (to.x - from.x) * share;
  return curve([from, { ...from, x }, { ...to, x }, to]);
}
