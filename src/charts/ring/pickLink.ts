/** Finds the link under a point. Links are the curves along which messages travel between nodes. */
import type { RingLayout } from './ringLayout.ts';
import type { Point } from './ringHitTest.ts';
import { layoutRoute, pointOnRoute, type Route } from './ringRoutes.ts';

export type Link = readonly [a: number, b: number];

const NEAR_PX = 5;
const SAMPLES = 24;
/** Above this many nodes, the links are too close together to be picked. */
const NODES_MAX = 24;

/** @returns null if no link is nearby or there are too many nodes */
export function pickLink(layout: RingLayout, at: Point): Link | null {
  const { places } = layout;
  if (places.length > NODES_MAX) return null;
  let best: Link | null = null;
  let bestPx = NEAR_PX;
  for (const a of places)
    for (const b of places) {
      if (a.index === b.index) continue;
      // Test the curved message path in each direction, and also the straight line on which a
      // replication link is drawn.
      for (const bend of a.index < b.index ? [undefined, 0] : [undefined]) {
        const route = layoutRoute(layout, a.index, b.index, bend);
        const distance = route === null ? Infinity : distanceToRoute(route, at);
        if (distance >= bestPx) continue;
        best = a.index < b.index ? [a.index, b.index] : [b.index, a.index];
        bestPx = distance;
      }
    }
  return best;
}

function distanceToRoute(route: Route, at: Point): number {
  const from = { x: route.x0, y: route.y0 };
  const to = { x: 0, y: 0 };
  let least = Infinity;
  for (let step = 1; step <= SAMPLES; step++) {
    pointOnRoute(route, step / SAMPLES, to);
    least = Math.min(least, distanceToSegment(from, to, at));
    from.x = to.x;
    from.y = to.y;
  }
  return least;
}

function distanceToSegment(a: Point, b: Point, at: Point): number {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const length2 = dx * dx + dy * dy;
  const along = length2 === 0 ? 0 : ((at.x - a.x) * dx + (at.y - a.y) * dy) / length2;
  const share = Math.max(0, Math.min(1, along));
  return Math.hypot(at.x - a.x - dx * share, at.y - a.y - dy * share);
}
