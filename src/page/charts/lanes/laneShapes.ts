/** The outlines of the lanes and of the bands that lead to them, and their hatching. */
import { bottomOf, rightOf, type Box } from '../cards/Box.ts';
import { bend, pathOf, withRoundCorners, type Route } from '../cards/route.ts';

export interface VerticalSpan {
  readonly top: number;
  readonly bottom: number;
}

const RADIUS = 1.3;
const STRIPE_PITCH = 1.2;

/** @param ends which ends are round. A band or a gap continues the others. */
export function laneOutline(
  box: Box,
  ends: { readonly left: boolean; readonly right: boolean },
): Route {
  const { x, y } = box;
  const right = rightOf(box);
  const bottom = bottomOf(box);
  const middle = x + box.width / 2;
  const half = (edge: number, from: number, to: number, isRound: boolean): Route => {
    const corners = [
      { x: middle, y: from },
      { x: edge, y: from },
      { x: edge, y: to },
      { x: middle, y: to },
    ];
    return isRound ? withRoundCorners(corners, RADIUS) : corners;
  };
  return [...half(right, y, bottom, ends.right), ...half(x, bottom, y, ends.left)];
}

/** The band from a part of a client's edge, at `x`, to the end of a lane. */
export function bandOutline(x: number, from: VerticalSpan, lane: Box): Route {
  // The band overlaps the lane a little, so that no seam shows between them.
  const end = x < lane.x ? lane.x + 0.05 : rightOf(lane) - 0.05;
  return [
    ...bend({ x, y: from.top }, { x: end, y: lane.y }),
    ...bend({ x: end, y: bottomOf(lane) }, { x, y: from.bottom }),
  ];
}

export function closedPathOf(outline: Route): string {
  return `${pathOf(outline)}Z`;
}

/** Diagonal lines within an outline. They are plain lines, because an exported image has no patterns. */
export function stripesWithin(outline: Route): string {
  const reaches = outline.map(({ x, y }) => x + y);
  let path = '';
  const first = Math.ceil(Math.min(...reaches) / STRIPE_PITCH) * STRIPE_PITCH;
  for (let reach = first + 0.01; reach < Math.max(...reaches); reach += STRIPE_PITCH) {
    const crossings = outline
      .flatMap((to, at) => {
        const from = outline.at(at - 1) ?? to;
        const share = (reach - from.x - from.y) / (to.x + to.y - from.x - from.y);
        return share >= 0 && share < 1 ? from.x + (to.x - from.x) * share : [];
      })
      .sort((a, b) => a - b);
    for (let at = 0; at + 1 < crossings.length; at += 2)
      path += pathOf(crossings.slice(at, at + 2).map((x) => ({ x, y: reach - x })));
  }
  return path;
}
