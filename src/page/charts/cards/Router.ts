/**
 * Routes the links of one layout so that none crosses a card. A link takes a simple route if there is
 * room for one, and otherwise goes around the cards.
 */
import { clientRoutes } from '../lanes/clientRoutes.ts';
import {
  monitorRoutes,
  peerRoutes,
  replicationRoutes,
  sentinelRoutes,
  vertical,
} from '../lanes/laneRoutes.ts';
import type { VerticalSpan } from '../lanes/laneShapes.ts';
import { bottomOf, centreOf, rightOf, touches, type Box } from './Box.ts';
import { obstaclesOf, type CardsLayout, type PlacedCard } from './CardsLayout.ts';
import { ChannelGrid } from './ChannelGrid.ts';
import { withRoundCorners, type Route } from './route.ts';

const CLEARANCE = 0.08;
/** A wider corner would cut the corner of the card that it goes around. */
const TIGHT_RADIUS = 0.45;
/** A link may touch the boxes at its ends, but not enter them. */
const END_OVERLAP = -0.02;

/** The facts besides the layout on which the routes depend. */
export interface Wiring {
  readonly sources: readonly (readonly [replica: number, source: number])[];
  /** The range of a client's map from which its line to a node starts. */
  readonly outlets: readonly (readonly [client: number, node: number, span: VerticalSpan])[];
  /** The boxes of the piles, notes and badges that are shown now. A link avoids them if it can. */
  readonly occupied: readonly Box[];
}

export class Router {
  /** Every box that a label must leave free. */
  readonly obstacles: readonly Box[];
  readonly #solid: readonly Box[];
  readonly #layout: CardsLayout;
  readonly #parents: ReadonlyMap<number, number>;
  readonly #outlets: Wiring['outlets'];
  readonly #routes = new Map<string, Route | null>();
  #grid: ChannelGrid | null = null;

  constructor(layout: CardsLayout, { sources, outlets, occupied }: Wiring) {
    this.#solid = obstaclesOf(layout);
    this.obstacles = [...this.#solid, ...occupied];
    this.#layout = layout;
    this.#parents = new Map(sources);
    this.#outlets = outlets;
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
    // Routes are found from a client to a server, and from a server to a Sentinel.
    const order = Number(this.#cardOf(from)?.lane === -1) - Number(this.#cardOf(to)?.lane === -1);
    const isReversed = !isTree && (this.#parents.get(from) === to || (order || from - to) > 0);
    const route = isReversed
      ? (this.route(to, from)?.toReversed() ?? null)
      : this.#find(from, to, isTree);
    this.#routes.set(key, route);
    return route;
  }

  /** The straight line between two cards of one column, or null if there is none. */
  straight(from: number, to: number): Route | null {
    const a = this.#cardOf(from);
    const b = this.#cardOf(to);
    if (!a || !b || a.x !== b.x) return null;
    const routes = [centreOf(a).x, rightOf(a) - 1].map((x) => vertical(a, b, x));
    return routes.find((route) => this.#isClear(route, [a, b], this.obstacles)) ?? null;
  }

  #find(from: number, to: number, isTree: boolean): Route | null {
    const a = this.#cardOf(from) ?? this.#layout.clients.find(({ end }) => end === from);
    const b = this.#cardOf(to);
    if (!a || !b || a === b || (from < 0 && this.#layout.hasBlocks)) return null;
    const candidates =
      from < 0 ? this.#fromClient(from, b) : this.#between(a as PlacedCard, b, isTree);
    // The piles lie beside the links of their lane, which therefore keep their course.
    const avoided = from < 0 || isTree ? [this.#solid] : [this.obstacles, this.#solid];
    for (const boxes of avoided) {
      const simple = candidates.find((route) => this.#isClear(route, [a, b], boxes));
      if (simple !== undefined) return simple;
    }
    this.#grid ??= new ChannelGrid(this.#layout, this.#solid);
    const corners = this.#grid.between(a, b);
    return corners && withRoundCorners(corners, TIGHT_RADIUS);
  }

  #cardOf(node: number): PlacedCard | undefined {
    return this.#layout.cards.find((card) => card.node === node);
  }

  #fromClient(end: number, card: PlacedCard): readonly Route[] {
    const { clients } = this.#layout;
    const client = clients.find((one) => one.end === end);
    if (client === undefined) return [];
    const instances = clients.filter(
      ({ edge, kind }) => edge === client.edge && kind === 'instance',
    );
    const others = clients.filter(({ edge, kind }) => edge === client.edge && kind !== 'you');
    const tracks = instances.length || Math.min(1, others.length);
    const track = client.kind === 'you' ? tracks : Math.max(0, instances.indexOf(client));
    const { y } = centreOf(client);
    const whole = client.stem
      ? { top: client.stem.y + 1, bottom: bottomOf(client.stem) }
      : { top: y, bottom: y };
    const outlet = this.#outlets.find(([one, node]) => one === end && node === card.node);
    return clientRoutes({ client, card, track, tracks, span: outlet?.[2] ?? whole }, this.#layout);
  }

  #between(a: PlacedCard, b: PlacedCard, isTree: boolean): readonly Route[] {
    if (a.lane < 0) return sentinelRoutes(a, b);
    if (b.lane >= 0)
      return isTree && a.lane === b.lane ? replicationRoutes(a, b, this.#layout) : peerRoutes(a, b);
    const sentinels = this.#layout.cards
      .filter(({ lane }) => lane < 0)
      .toSorted((one, other) => one.x - other.x);
    return monitorRoutes(a, b, (sentinels.indexOf(b) + 0.5) / sentinels.length);
  }

  #isClear(route: Route, ends: readonly Box[], boxes: readonly Box[]): boolean {
    const { width, height } = this.#layout;
    return route.every(
      (point, at) =>
        point.x > 0 &&
        point.x < width &&
        point.y < height &&
        boxes.every((box) => {
          const margin = ends.includes(box) ? END_OVERLAP : CLEARANCE;
          return !touches(route[at - 1] ?? point, point, box, margin);
        }),
    );
  }
}
