/**
 * Routes the links of one layout so that none crosses text. A link is a direct curve if there is room
 * for one, and otherwise goes around the cards.
 */
import { CLIENT_END } from '../../protocol/Frame.ts';
import { bottomOf, centreOf, clamp, rightOf, touches, type Box } from './Box.ts';
import { obstaclesOf, type CardsLayout } from './CardsLayout.ts';
import { ChannelGrid } from './ChannelGrid.ts';
import { curve, withRoundCorners, type Route } from './route.ts';
import { CONSOLE_END, instanceAt } from './clientEnds.ts';

/** How far from a card's left edge its replication link runs. */
const TRUNK_X = 3.4;
const LANE_WIDTH = 0.45;
/** In a narrower gap, a curve would graze the cards. */
const CURVE_GAP_MIN = 2.5;
const CLEARANCE = 0.12;
/** A link may touch the boxes at its ends, but not enter them. */
const END_OVERLAP = -0.02;

export class Router {
  readonly obstacles: readonly Box[];
  readonly #layout: CardsLayout;
  readonly #parents: ReadonlyMap<number, number>;
  readonly #routes = new Map<string, Route | null>();
  #grid: ChannelGrid | null = null;

  /** @param parents the master of each replica */
  constructor(layout: CardsLayout, parents: ReadonlyMap<number, number>) {
    this.obstacles = obstaclesOf(layout);
    this.#layout = layout;
    this.#parents = parents;
  }

  /**
   * Returns the route between two nodes, or between a node and a client. Both directions take
   * the same way. Returns null if an end is not in the picture.
   */
  route(from: number, to: number): Route | null {
    const key = `${from} ${to}`;
    const known = this.#routes.get(key);
    if (known !== undefined) return known;
    const isTree = this.#parents.get(to) === from;
    const isReversed = !isTree && (this.#parents.get(from) === to || from > to);
    const route = isReversed
      ? (this.route(to, from)?.toReversed() ?? null)
      : this.#find(from, to, isTree);
    this.#routes.set(key, route);
    return route;
  }

  #find(from: number, to: number, isTree: boolean): Route | null {
    const a = this.#boxOf(from);
    const b = this.#boxOf(to);
    if (!a || !b || a === b) return null;
    const candidates = [
      ...(isTree ? treeRoutes(a, b, this.#siblingsBelow(from, b)) : []),
      ...(from < 0 ? clientRoutes(a, b) : []),
      ...(from < 0 && this.#parents.has(to) ? readRoutes(a, b) : []),
      ...directRoutes(a, b),
    ];
    const direct = candidates.find((route) => this.#isClear(route, a, b));
    if (direct !== undefined) return direct;
    this.#grid ??= new ChannelGrid(this.#layout, this.obstacles);
    // In a row of cards, the right side of a master belongs to its replication link.
    const hasReplicaBeside = this.#layout.cards.some(
      ({ node, y }) => this.#parents.get(node) === to && y === b.y,
    );
    const corners = this.#grid.between(a, b, hasReplicaBeside) ?? this.#grid.between(a, b, false);
    return corners && withRoundCorners(corners);
  }

  #boxOf(end: number): Box | null | undefined {
    const { clients, cards, console, instances = [] } = this.#layout;
    if (end >= 0) return cards.find(({ node }) => node === end);
    if (end === CLIENT_END) return clients;
    return end === CONSOLE_END ? console : instances[instanceAt(end)];
  }

  #siblingsBelow(parent: number, box: Box): number {
    return this.#layout.cards.filter(
      ({ node, x, y }) => this.#parents.get(node) === parent && x === box.x && y > box.y,
    ).length;
  }

  #isClear(route: Route, a: Box, b: Box): boolean {
    const { width, height } = this.#layout;
    return route.every(
      (point, at) =>
        point.x > 0 &&
        point.x < width &&
        point.y < height &&
        this.obstacles.every((box) => {
          const margin = box === a || box === b ? END_OVERLAP : CLEARANCE;
          return !touches(route[at - 1] ?? point, point, box, margin);
        }),
    );
  }
}

/** From a master to a replica below it. A replica that is further down has a lane further left. */
function treeRoutes(master: Box, replica: Box, siblingsBelow: number): readonly Route[] {
  const indent = replica.x - master.x;
  if (replica.y < bottomOf(master) || indent < 0 || indent > master.width / 2) return [];
  const down = (x: number, y: number): Route => [
    { x, y: bottomOf(master) },
    { x, y },
  ];
  if (indent === 0) return [down(master.x + Math.min(TRUNK_X, master.width / 2), replica.y)];
  const x = Math.max(master.x + 0.3, replica.x - 1 - siblingsBelow * LANE_WIDTH);
  const y = replica.y + 1.05;
  return [withRoundCorners([...down(x, y), { x: replica.x, y }])];
}

/** From the side of the clients, who are above, down to the top of a card. */
function clientRoutes(clients: Box, card: Box): readonly Route[] {
  if (card.y <= bottomOf(clients)) return [];
  const { y } = centreOf(clients);
  return [0.5, 0.8, 0.94].map((share) => {
    const end = { x: card.x + card.width * share, y: card.y };
    const x = clamp(end.x, clients.x, rightOf(clients));
    if (x === end.x) return [{ x, y: bottomOf(clients) }, end];
    return curve([{ x, y }, { x: end.x, y }, { x: end.x, y }, end]);
  });
}

/** From the clients to the lower half of a replica, because its replication link ends at its header. */
function readRoutes(clients: Box, replica: Box): readonly Route[] {
  if (replica.y <= bottomOf(clients) || replica.x <= rightOf(clients)) return [];
  return sideways(clients, { ...replica, y: centreOf(replica).y, height: replica.height / 2 });
}

function directRoutes(a: Box, b: Box): readonly Route[] {
  const isOneRow = a.y < bottomOf(b) && b.y < bottomOf(a);
  const across = sideways(a, b);
  const upright = sideways(turned(a), turned(b)).map((route) =>
    route.map(({ x, y }) => ({ x: y, y: x })),
  );
  if (isOneRow) return [...across, ...[2.6, 1.4].map((depth) => beneath(a, b, depth))];
  return [...upright, ...across];
}

/** An S-shaped curve between the facing sides of two boxes, if there is a gap between them. */
function sideways(a: Box, b: Box): readonly Route[] {
  const [fromX, toX] = a.x < b.x ? [rightOf(a), b.x] : [a.x, rightOf(b)];
  const facing = (box: Box, y: number): number =>
    clamp(y, box.y + box.height * 0.25, box.y + box.height * 0.75);
  const fromY = facing(a, centreOf(b).y);
  const toY = facing(b, fromY);
  const gap = a.x < b.x ? toX - fromX : fromX - toX;
  if (gap < 0.4 || (fromY !== toY && gap < CURVE_GAP_MIN)) return [];
  const x = (fromX + toX) / 2;
  return [
    curve([
      { x: fromX, y: fromY },
      { x, y: fromY },
      { x, y: toY },
      { x: toX, y: toY },
    ]),
  ];
}

/** Swaps the axes of a box. */
function turned({ x, y, width, height }: Box): Box {
  return { x: y, y: x, width: height, height: width };
}

/** An arc below two boxes of one row. */
function beneath(a: Box, b: Box, depth: number): Route {
  const from = centreOf(a).x;
  const to = centreOf(b).x;
  const y = Math.max(bottomOf(a), bottomOf(b)) + depth;
  return curve([
    { x: from, y: bottomOf(a) },
    { x: from, y },
    { x: to, y },
    { x: to, y: bottomOf(b) },
  ]);
}
