/** The routes from a client to a node, best first. They follow the node's lane, above any card in between. */
import { bottomOf, centreOf, clamp, rightOf, type Box } from '../cards/Box.ts';
import {
  outletOf,
  type CardsLayout,
  type Gap,
  type PlacedCard,
  type PlacedClient,
} from '../cards/CardsLayout.ts';
import { bend, curve, withRoundCorners, type Route } from '../cards/route.ts';
import type { Point } from '../hitTest.ts';
import { TRACK } from './laneRoutes.ts';
import type { VerticalSpan } from './laneShapes.ts';

export interface ClientWay {
  readonly client: PlacedClient;
  readonly card: PlacedCard;
  /** The part of the client's edge from which the line starts. */
  readonly span: VerticalSpan;
  /** Numbers the clients that share an edge, so that their lines run side by side. */
  readonly track: number;
  /** The number of those clients, without the command box. */
  readonly tracks: number;
}

const RADIUS = 0.55;

export function clientRoutes(line: ClientWay, layout: CardsLayout): readonly Route[] {
  const { client, card, track, tracks } = line;
  const lane = layout.lanes[card.lane];
  if (lane === undefined) return lookupRoutes(line);
  const isFromAbove = client.edge === 'top';
  const way = client.edge === 'right' ? -1 : 1;
  const offset = (track - (tracks - 1) / 2) * Math.min(0.4, card.height / 8);
  const edge = way > 0 ? card.x : rightOf(card);
  const gapsFrom = (x: number): readonly Gap[] =>
    layout.gaps.filter((gap) => (gap.x - x) * (gap.x - card.x) < 0);
  const before = layout.cards.filter(
    ({ lane: own, x }) =>
      own === card.lane && (card.x - x) * way > 0 && !(isFromAbove && gapsFrom(x).length > 0),
  );
  /** @param cornersFrom the corners within the lane, given the point at which the line enters it */
  const routeAt = (entryY: number, cornersFrom: (start: Point) => Route): Route => {
    const { head, corners } = enter(line, layout, entryY);
    const start = corners.at(-1) as Point;
    const rest = around([start, ...cornersFrom(start)], gapsFrom(start.x), line);
    return [...head, ...withRoundCorners([...corners, ...rest], RADIUS)];
  };
  const straightAt = (y: number): Route =>
    routeAt(y, ({ x }) => [
      { x, y },
      { x: edge, y },
    ]);
  if (before.length === 0) return [straightAt(centreOf(card).y + offset)];
  // The lowest line turns last and runs closest to the cards, so that no lines cross.
  const rank = Math.max(0, tracks - 1 - track);
  const { isThin } = layout;
  const clearance = isThin ? layout.channel.y : (tracks > 1 ? 0.32 : 0.5) + 0.2 * rank;
  const first = way > 0 ? Math.min(...before.map(({ x }) => x)) : Math.max(...before.map(rightOf));
  const inset = (steps: number): number => way * layout.channel.x * (0.8 + 0.3 * steps);
  const entryY = centreOf(lane).y + offset;
  const via = (y: number, endY: number): Route =>
    routeAt(entryY, (start) => [
      ...(isFromAbove ? [] : [{ x: first - inset(rank), y: entryY }]),
      { x: isFromAbove ? start.x : first - inset(rank), y },
      { x: edge - inset(track), y },
      { x: edge - inset(track), y: endY },
      { x: edge, y: endY },
    ]);
  const upper = card.y + card.height * 0.27 + offset;
  const lower = bottomOf(card) - card.height * 0.27 + offset;
  return [
    straightAt(centreOf(card).y > centreOf(lane).y + 0.1 ? lower : upper),
    via(card.y - clearance, upper),
    via(bottomOf(card) + clearance, lower),
    via(Math.min(card.y, ...before.map(({ y }) => y)) - clearance, upper),
  ];
}

/** The way from the client to the start of the lane: a curve, or the corners of a line from above. */
function enter(
  { client, card, span, track }: ClientWay,
  { lanes, gaps, cards, channel, bands }: CardsLayout,
  entryY: number,
): { readonly head: Route; readonly corners: Route } {
  const lane = lanes[card.lane] as Box;
  if (client.edge !== 'top') {
    const middle = (span.top + span.bottom) / 2;
    // A stem is so close to the lanes that its lines run straight if they can.
    const y = client.stem
      ? clamp(entryY, Math.min(middle, span.top + 0.6), Math.max(middle, span.bottom - 0.6))
      : middle;
    const head = bend(
      { x: outletOf(client), y },
      { x: client.edge === 'left' ? lane.x : rightOf(lane), y: entryY },
    );
    return { head: head.slice(0, -1), corners: head.slice(-1) };
  }
  const gap = gaps.findLast((one) => one.x < card.x);
  const left = gap ? rightOf(gap) + 0.3 : lane.x;
  const first = Math.min(
    ...[...cards.filter((one) => one.lane >= 0), ...bands.map(({ heading }) => heading)].flatMap(
      ({ x }) => (x > left ? x : []),
    ),
  );
  const x = Math.max(left + 0.1, first - channel.x - 0.2 - track * TRACK);
  const exitX = clamp(x, client.x + 1, rightOf(client) - 1);
  const top = Math.min(...[...lanes, ...bands].map((box) => box.y));
  const corridorY = top - 0.55 + track * 0.15;
  const corners = [
    { x: exitX, y: bottomOf(client) },
    { x: exitX, y: corridorY },
    { x, y: corridorY },
  ];
  return { head: [], corners: exitX === x ? corners.slice(0, 1) : corners };
}

/** Leads a line below the gaps that it would cross, because its client reaches both sides. */
function around(corners: Route, gaps: readonly Gap[], { card, track }: ClientWay): Route {
  const spread = ((card.lane + track) % 3) * TRACK;
  const detours = (from: Point, to: Point): Route =>
    gaps
      .filter(({ x }) => from.y === to.y && from.x < x && x < to.x)
      .flatMap((gap) => {
        const left = gap.x - gap.width * 0.15 - 0.3 - spread;
        const right = rightOf(gap) + gap.width * 0.15 + 0.3 + spread;
        const y = bottomOf(gap) + 0.35 + spread;
        return [
          { x: left, y: from.y },
          { x: left, y },
          { x: right, y },
          { x: right, y: from.y },
        ];
      });
  return corners.flatMap((to, at) => [...detours(corners[at - 1] ?? to, to), to]);
}

/** From a client to a Sentinel. */
function lookupRoutes({ client, card }: ClientWay): readonly Route[] {
  if (client.edge === 'top') return [];
  const start = {
    x: outletOf(client),
    y: Math.min(bottomOf(client.stem ?? client) - 0.9, centreOf(card).y),
  };
  const side = { x: client.edge === 'left' ? card.x : rightOf(card), y: centreOf(card).y };
  const way = Math.sign(side.x - start.x);
  const shoulder = { x: centreOf(card).x - way * card.width * 0.3, y: card.y };
  const corridor = {
    x: start.x + way * Math.min(6, Math.abs(side.x - start.x) / 2),
    y: card.y - 1,
  };
  return [
    bend(start, side, 0.4),
    [
      ...bend(start, corridor),
      ...curve([corridor, { ...corridor, x: shoulder.x }, shoulder]).slice(1),
    ],
  ];
}
