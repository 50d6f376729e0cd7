/**
 * Finds a route between two boxes through the gaps between all boxes. The route follows a grid whose
 * lines run along the sides of the boxes and through their centres, and it has few bends.
 */
import type { Point } from '../hitTest.ts';
import { bottomOf, centreOf, rightOf, touches, type Box } from './Box.ts';
import type { CardsLayout } from './CardsLayout.ts';
import type { Route } from './route.ts';

/** A bend costs as much as this length. */
const BEND_COST = 4;
/** A route must fit between two clients' cards, and between a card and the picture's edge. */
const CHANNEL_X_MAX = 0.4;
const CLEARANCE = 0.08;

/** A state of the search is a grid point and the axis along which it was reached. */
const Axis = { x: 0, y: 1 } as const;

/** The middle of one side of a box, and the state of the grid point in front of it. */
interface Port {
  readonly edge: Point;
  readonly state: number;
}

interface Search {
  readonly costs: Float64Array;
  readonly previous: Int32Array;
}

export class ChannelGrid {
  readonly #channel: CardsLayout['channel'];
  readonly #xs: readonly number[];
  readonly #ys: readonly number[];
  /** For each state, 1 if the way to the next grid point along its axis is free. */
  readonly #isOpen: Uint8Array;
  readonly #searches = new Map<Box, Search>();

  constructor({ channel, width, height }: CardsLayout, boxes: readonly Box[]) {
    this.#channel = { x: Math.min(channel.x, CHANNEL_X_MAX), y: channel.y };
    const fronts = boxes.flatMap((box) => this.#frontsOf(box));
    this.#xs = linesThrough(fronts, 'x', width);
    this.#ys = linesThrough(fronts, 'y', height);
    this.#isOpen = Uint8Array.from(
      { length: this.#xs.length * this.#ys.length * 2 },
      (_, state) => {
        const from = this.#pointOf(state);
        const to = this.#pointOf(this.#step(state, 1));
        const isInGrid = !Number.isNaN(to.x + to.y);
        return Number(isInGrid && !boxes.some((box) => touches(from, to, box, CLEARANCE)));
      },
    );
  }

  /** Returns the corners of the route, or null if one of the boxes is enclosed. */
  between(from: Box, to: Box): Route | null {
    const starts = this.#portsOf(from);
    const { costs, previous } = this.#searches.get(from) ?? this.#search(starts);
    this.#searches.set(from, { costs, previous });
    const costOf = ({ state }: Port): number => costs[state] as number;
    const [end] = this.#portsOf(to).toSorted((a, b) => costOf(a) - costOf(b));
    if (end === undefined || costOf(end) === Infinity) return null;
    const corners = [end.edge];
    let state = end.state;
    for (let before; (before = previous[state] as number) >= 0; state = before)
      if (before >> 1 === state >> 1) corners.unshift(this.#pointOf(state));
    return [(starts.find((port) => port.state === state) as Port).edge, ...corners];
  }

  #search(starts: readonly Port[]): Search {
    const costs = new Float64Array(this.#isOpen.length).fill(Infinity);
    const previous = new Int32Array(costs.length).fill(-1);
    const waiting = new Set(starts.map(({ state }) => state));
    for (const state of waiting) costs[state] = 0;
    const reach = (from: number, to: number, cost: number): void => {
      const total = (costs[from] as number) + cost;
      if (total >= (costs[to] as number) - 1e-9) return;
      [costs[to], previous[to]] = [total, from];
      waiting.add(to);
    };
    // A set is iterated in the order of insertion, so it serves as a queue without duplicates.
    for (const state of waiting) {
      waiting.delete(state);
      reach(state, state ^ 1, BEND_COST);
      const back = this.#step(state, -1);
      const ahead = this.#step(state, 1);
      if (this.#isOpen[state] === 1) reach(state, ahead, this.#lengthFrom(state));
      if (this.#isOpen[back] === 1) reach(state, back, this.#lengthFrom(back));
    }
    return { costs, previous };
  }

  /** The neighbouring state along the same axis. At the edge of the grid, it does not exist. */
  #step(state: number, by: 1 | -1): number {
    const columns = this.#xs.length;
    if ((state & 1) === Axis.y) return state + 2 * by * columns;
    const column = ((state >> 1) % columns) + by;
    return column < 0 || column >= columns ? -1 : state + 2 * by;
  }

  #lengthFrom(state: number): number {
    const from = this.#pointOf(state);
    const to = this.#pointOf(this.#step(state, 1));
    return to.x - from.x + to.y - from.y;
  }

  #pointOf(state: number): Point {
    const point = state >> 1;
    const columns = this.#xs.length;
    return { x: this.#xs[point % columns] ?? NaN, y: this.#ys[Math.floor(point / columns)] ?? NaN };
  }

  /** The grid points in front of the left, right, top and bottom sides. */
  #frontsOf(box: Box): readonly Point[] {
    const { x, y } = centreOf(box);
    const channel = this.#channel;
    return [
      { x: box.x - channel.x, y },
      { x: rightOf(box) + channel.x, y },
      { x, y: box.y - channel.y },
      { x, y: bottomOf(box) + channel.y },
    ].map((point) => ({ x: snap(point.x), y: snap(point.y) }));
  }

  #portsOf(box: Box): readonly Port[] {
    const sides = [box.x, rightOf(box), box.y, bottomOf(box)];
    return this.#frontsOf(box).flatMap((front, side) => {
      const column = this.#xs.indexOf(front.x);
      const row = this.#ys.indexOf(front.y);
      const axis = side < 2 ? 'x' : 'y';
      const state = (row * this.#xs.length + column) * 2 + Axis[axis];
      return column < 0 || row < 0 ? [] : { edge: { ...front, [axis]: sides[side] }, state };
    });
  }
}

/** Rounds a coordinate, so that lines that nearly coincide become one. */
function snap(value: number): number {
  return Math.round(value * 20) / 20;
}

function linesThrough(points: readonly Point[], axis: 'x' | 'y', end: number): readonly number[] {
  const inside = points.map((point) => point[axis]).filter((at) => at > 0 && at < end);
  return [...new Set(inside)].sort((a, b) => a - b);
}
