/** The simple routes between two nodes, best first. The router takes the first that crosses no text. */
import { bottomOf, centreOf, clamp, rightOf, type Box } from '../cards/Box.ts';
import type { CardsLayout, PlacedCard } from '../cards/CardsLayout.ts';
import { bend, curve, withRoundCorners, type Route } from '../cards/route.ts';
import type { Point } from '../hitTest.ts';
import { FAN_WIDTH } from './placeLanes.ts';

/** The distance between two lines that run side by side. */
export const TRACK = 0.28;

/** A shorter line has no room for the label of a message. */
const LABEL_WIDTH = 5;

/** The facing edges of two cards in different columns, and the direction from the first to the second. */
function facing(
  a: Box,
  b: Box,
): { readonly from: number; readonly to: number; readonly way: number } {
  return a.x < b.x ? { from: rightOf(a), to: b.x, way: 1 } : { from: a.x, to: rightOf(b), way: -1 };
}

/** From a master to a replica in its lane. The link passes beneath any card in between. */
export function replicationRoutes(
  a: PlacedCard,
  b: PlacedCard,
  layout: CardsLayout,
): readonly Route[] {
  if (a.x === b.x) return [vertical(a, b, a.x + Math.min(1.3, a.width / 4))];
  const { from, to, way } = facing(a, b);
  const start = { x: from, y: centreOf(a).y };
  const end = { x: to, y: centreOf(b).y };
  const reach = way * Math.min(FAN_WIDTH + 1, Math.abs(to - from) * 0.45);
  const own = layout.cards.filter(({ lane }) => lane === a.lane);
  const stackOf = ({ x }: Box): number => own.filter((card) => card.x === x).length;
  const early = [...bend(start, { ...end, x: from + reach }), end];
  const late = [start, ...bend({ ...start, x: to - reach }, end)];
  const between = own.filter(({ x }) => (x - a.x) * way > 0 && (b.x - x) * way > 0);
  const direct = stackOf(a) > stackOf(b) ? [late, early] : [early, late];
  return between.length === 0 ? direct : [...direct, ...beneath(a, b, between, layout)];
}

function beneath(
  a: Box,
  b: Box,
  between: readonly Box[],
  { channel, isThin }: CardsLayout,
): readonly Route[] {
  const { from, to, way } = facing(a, b);
  const columns = new Set(between.map(({ x }) => x)).size;
  const last = way > 0 ? Math.max(...between.map(rightOf)) : Math.min(...between.map(({ x }) => x));
  const drop = isThin ? channel.y : Math.min(1.1, 0.45 + (columns - 1) * TRACK);
  const exitY = centreOf(a).y + a.height * 0.3;
  const exitX = from + way * channel.x * (0.75 - 0.15 * Math.min(3, columns));
  const riseX = last + way * Math.min(0.6, Math.abs(to - last) / 3);
  return [b, ...between].map((card) => {
    const y = bottomOf(card) + drop;
    return withRoundCorners([
      { x: from, y: exitY },
      { x: exitX, y: exitY },
      { x: exitX, y },
      { x: riseX, y },
      { x: riseX, y: centreOf(b).y },
      { x: to, y: centreOf(b).y },
    ]);
  });
}

export function vertical(a: Box, b: Box, x: number): Route {
  const ends = a.y < b.y ? [bottomOf(a), b.y] : [a.y, bottomOf(b)];
  return ends.map((y) => ({ x, y }));
}

/** Between two servers that do not replicate from each other. The ends leave the middle to the replication links. */
export function peerRoutes(a: PlacedCard, b: PlacedCard): readonly Route[] {
  const down = Math.sign(b.y - a.y) || -1;
  const lanes = Math.abs(a.lane - b.lane);
  const yOf = (card: Box, way: number): number =>
    centreOf(card).y + way * card.height * clamp(0.5 - 0.36 / Math.max(1, lanes), 0, 0.36);
  const fromY = yOf(a, down);
  const toY = yOf(b, b.y === a.y ? down : -down);
  if (a.x === b.x) {
    const arc = (x: number, reach: number): Route =>
      curve([
        { x, y: fromY },
        { x: x + reach, y: fromY },
        { x: x + reach, y: toY },
        { x, y: toY },
      ]);
    const reach = Math.min(7.5, 3 + 1.5 * lanes);
    const right = rightOf(a);
    return [
      arc(right, reach),
      arc(right, reach / 2),
      arc(right, 1),
      arc(a.x, -1.2),
      vertical(a, b, centreOf(a).x),
    ];
  }
  const { from, to } = facing(a, b);
  return [0.55, 0.8, 0.25].map((share) => bend({ x: from, y: fromY }, { x: to, y: toY }, share));
}

/** From a server down to a Sentinel. @param track from 0 to 1, so that the Sentinels' lines end apart */
export function monitorRoutes(server: Box, sentinel: Box, track: number): readonly Route[] {
  const end = { x: centreOf(sentinel).x, y: sentinel.y };
  const start = { x: server.x + server.width * (0.25 + 0.5 * track), y: bottomOf(server) };
  const between = (share: number): Route => {
    const y = start.y + (end.y - start.y) * share;
    return curve([start, { ...start, y }, { ...end, y }, end]);
  };
  const y = centreOf(server).y + server.height * (0.15 + 0.2 * track);
  const side = { x: end.x < server.x ? server.x : rightOf(server), y };
  const low = { x: side.x + (end.x - side.x) * 0.3, y: end.y - 1.5 };
  const below = curve([side, { x: low.x, y }, low, { x: end.x, y: low.y }, end]);
  return [between(0.5), between(0.85), below, curve([side, { x: end.x, y }, end])];
}

/** Neighbours are joined by a straight line, and other Sentinels by an arc above the row. */
export function sentinelRoutes(a: Box, b: Box): readonly Route[] {
  if (a.x === b.x) return [];
  const { from, to, way } = facing(a, b);
  const shoulder = (card: Box, towards: number): Point => ({
    x: centreOf(card).x + towards * card.width * 0.3,
    y: card.y,
  });
  const start = shoulder(a, way);
  const end = shoulder(b, -way);
  // The arcs of Sentinels that are further apart are higher, so that each has room for a label.
  const highest = Math.min(6.5, 1.2 + 0.26 * Math.abs(to - from));
  const arcs = [highest, highest * 0.6, 1.2].map((rise) => {
    const y = Math.min(a.y, b.y) - rise;
    return curve([start, { x: start.x + way, y }, { x: end.x - way, y }, end]);
  });
  const direct = bend({ x: from, y: centreOf(a).y }, { x: to, y: centreOf(b).y });
  return Math.abs(to - from) < LABEL_WIDTH ? [...arcs, direct] : [direct, ...arcs];
}
