/**
 * Lays out the topology diagram. The nodes of each shard are drawn together. Shards are placed on
 * an ellipse when there are few and in a grid when there are many. The layout depends only on the
 * node counts and the size of the drawing area.
 *
 * It uses the largest node radius at which no two nodes touch, including their rings and labels.
 */
import { findPlace } from './findPlace.ts';

export interface CanvasShard {
  readonly shard: number;
  /** Node indices, the initial master first. */
  readonly nodes: readonly number[];
}

export interface NodePosition {
  readonly index: number;
  readonly shard: number;
  readonly x: number;
  readonly y: number;
  /** Radius of the node's circle in px, not including the rings around it (`ringWidth`). */
  readonly radius: number;
}

export interface CanvasLayout {
  readonly width: number;
  readonly height: number;
  /** The positions of the drawn nodes, sorted by node index. */
  readonly places: readonly NodePosition[];
  /** If only part of a large cluster is drawn, the positions of all nodes, in the same order. */
  readonly byNode?: readonly NodePosition[];
  /** The position of the clients. */
  readonly clients: { readonly x: number; readonly y: number };
  /**
   * How much text is drawn with each node. `full` shows the name and status, and `names` shows only
   * the name. With `marks`, text appears only on hover.
   */
  readonly detail: 'full' | 'names' | 'marks';
  readonly arrangement: 'ellipse' | 'grid';
  /** Font size of the labels below the node circles, in px. */
  readonly labelPx: number;
  /** Scale factor for names and message labels: 1 normally, more in presentation mode. */
  readonly wordScale: number;
}

/**
 * Maximum node radius on a laptop (`RADIUS_MAX`) and on a lecture hall screen (`RADIUS_HALL`),
 * where nodes must be readable from a distance.
 */
const RADIUS_MAX = 38;
const RADIUS_HALL = 70;
const RADIUS_MIN = 3;
/** The smallest font size in the drawing, and the space in px that a label of that size takes. */
export const LABEL_PX = 13;
const LABEL_BOX = { width: 68, height: 22 } as const;
const MARGIN = 14;
/** Space above the top row for the close button of a partition outline. */
const PARTITION_MARGIN = 10;
/** Maximum aspect ratio of the ellipse, so that it still looks like a ring. */
const ASPECT_MAX = 3.2;
const CLIENTS_MARGIN = 46;
/**
 * An ellipse of shards is easier to read than a grid. The ellipse is therefore used even if the
 * grid would allow a node radius up to this many times larger, provided that the labels still fit.
 */
const ELLIPSE_BONUS = 1.3;

export function positionOf(
  { places, byNode }: CanvasLayout,
  node: number,
): NodePosition | undefined {
  return findPlace(byNode ?? places, node);
}

function radiusMax(width: number, height: number): number {
  const room = Math.floor(Math.min(width / 20, height / 12));
  return Math.max(RADIUS_MAX, Math.min(RADIUS_HALL, room));
}

/** Returns the font size of the labels below the node circles, in px. */
export function labelPx(radius: number): number {
  return Math.max(LABEL_PX, Math.min(15, Math.round(radius * 0.33)));
}

/**
 * Returns the total width of the two rings around a node's circle, which show its slots and its
 * view of its peers.
 */
export function ringWidth(radius: number): number {
  return Math.max(3, Math.min(20, radius * 0.5));
}

function detailOf(radius: number): CanvasLayout['detail'] {
  if (radius >= 17) return 'full';
  return radius >= 11 ? 'names' : 'marks';
}

export function layoutCanvas(
  shards: readonly CanvasShard[],
  width: number,
  height: number,
): CanvasLayout {
  const groups = shards.filter((shard) => shard.nodes.length > 0);
  if (groups.length === 0 || width < 40 || height < 40)
    return {
      width,
      height,
      places: [],
      clients: { x: width / 2, y: height / 2 },
      detail: 'full',
      arrangement: 'ellipse',
      labelPx: LABEL_PX,
      wordScale: 1,
    };
  const ellipse = bestRadius(
    groups,
    (radius) => onEllipse(groups, width, height, radius),
    width,
    height,
  );
  const grid = bestGrid(groups, width, height);
  const isEllipse = ellipse !== null && (grid === null || readsBetter(ellipse, grid));
  const chosen = isEllipse ? ellipse : (grid ?? fallback(groups, width, height));
  const centre = isEllipse ? centreOf(chosen.places, groups.length) : null;
  return {
    width,
    height,
    places: chosen.places.toSorted((a, b) => a.index - b.index),
    clients: centre ?? { x: width / 2, y: height - CLIENTS_MARGIN / 2 },
    detail: detailOf(chosen.radius),
    arrangement: isEllipse ? 'ellipse' : 'grid',
    labelPx: labelPx(chosen.radius),
    wordScale: 1,
  };
}

function readsBetter(ellipse: Candidate, grid: Candidate): boolean {
  const hasWords = ({ radius }: Candidate): boolean => detailOf(radius) === 'full';
  return ellipse.radius * ELLIPSE_BONUS >= grid.radius && (hasWords(ellipse) || !hasWords(grid));
}

interface Candidate {
  readonly radius: number;
  readonly places: readonly NodePosition[];
}

function bestRadius(
  groups: readonly CanvasShard[],
  place: (radius: number) => readonly NodePosition[],
  width: number,
  height: number,
): Candidate | null {
  const usable = groups.length > 1 ? height : height - CLIENTS_MARGIN;
  return largestThatFits(RADIUS_MIN, radiusMax(width, height), (radius) => {
    const places = place(radius);
    return fits(places, radius, width, usable, centreOf(places, groups.length)) ? places : null;
  });
}

/**
 * Finds the largest radius between `floor` and `ceiling` that fits. Binary search works because if
 * a radius does not fit, no larger radius does.
 */
function largestThatFits(
  floor: number,
  ceiling: number,
  tryRadius: (radius: number) => readonly NodePosition[] | null,
): Candidate | null {
  let low = floor;
  let high = ceiling;
  let best: Candidate | null = null;
  while (low <= high) {
    // Try the smallest radius first. If it does not fit, no radius does.
    const radius: number = best ? (low + high + 1) >> 1 : low;
    const places = tryRadius(radius);
    if (places) {
      best = { radius, places };
      low = radius + 1;
    } else {
      if (!best) return null;
      high = radius - 1;
    }
  }
  return best;
}

/**
 * Places the clients at the centre of the shards, so that the paths from the clients to the nodes
 * have similar lengths.
 */
function centreOf(places: readonly NodePosition[], groups: number) {
  const sum = places.reduce((at, place) => ({ x: at.x + place.x, y: at.y + place.y }), {
    x: 0,
    y: 0,
  });
  const count = Math.max(1, places.length);
  return groups > 1 ? { x: sum.x / count, y: sum.y / count } : null;
}

/** Returns half the width and half the height of one node's bounding box. */
function halfBox(radius: number) {
  const reach = radius + ringWidth(radius);
  const air = radius < 6 ? 1 : 3;
  const words = labelPx(radius) / LABEL_PX;
  const hasLabel = detailOf(radius) === 'full';
  return {
    x: Math.max(reach + air, hasLabel ? (LABEL_BOX.width / 2) * words : 0),
    up: reach + air,
    down: reach + air + (hasLabel ? LABEL_BOX.height * words : 0),
  };
}

function fits(
  places: readonly NodePosition[],
  radius: number,
  width: number,
  height: number,
  keepOut: { readonly x: number; readonly y: number } | null,
): boolean {
  const half = halfBox(radius);
  const tall = half.up + half.down;
  for (const [at, one] of places.entries()) {
    if (one.x - half.x < MARGIN / 2 || one.x + half.x > width - MARGIN / 2) return false;
    if (one.y - half.up < MARGIN + PARTITION_MARGIN || one.y + half.down > height - MARGIN / 2)
      return false;
    if (keepOut && Math.hypot(one.x - keepOut.x, one.y - keepOut.y) < radius * 1.6 + 34)
      return false;
    for (let other = at + 1; other < places.length; other++) {
      const two = places[other];
      if (two && Math.abs(one.x - two.x) < half.x * 2 && Math.abs(one.y - two.y) < tall)
        return false;
    }
  }
  return true;
}

/**
 * Spaces the shards evenly on an ellipse that fills the area. With an even number of shards, the
 * layout is rotated so that they form pairs on the left and right.
 */
function onEllipse(
  groups: readonly CanvasShard[],
  width: number,
  height: number,
  radius: number,
): readonly NodePosition[] {
  const count = groups.length;
  const isWide = width >= height;
  const half = halfBox(radius);
  const largest = Math.max(...groups.map((group) => group.nodes.length));
  const span = groupSpan(largest, radius, isWide);
  const usable = count > 1 ? height : height - CLIENTS_MARGIN;
  const a = width / 2 - span.x / 2 - MARGIN;
  const b = (usable - PARTITION_MARGIN) / 2 - span.y / 2 - MARGIN;
  const corners = unitCorners(count);
  const shift = (half.up - half.down) / 2;
  return groups.flatMap((group, k) => {
    const corner = corners[k] ?? { x: 0, y: 0 };
    const x = width / 2 + Math.min(a, b * ASPECT_MAX) * corner.x;
    const y = (usable + PARTITION_MARGIN) / 2 + Math.min(b, a * ASPECT_MAX) * corner.y + shift;
    return placeGroup(group, x, y, radius, isWide, corner.x < -0.2 ? -1 : 1);
  });
}

/** Corners of a regular polygon, stretched to touch all four sides of the square from -1 to 1. */
function unitCorners(count: number): readonly { readonly x: number; readonly y: number }[] {
  if (count === 1) return [{ x: 0, y: 0 }];
  const start = -Math.PI / 2 - (count % 2 === 0 ? Math.PI / count : 0);
  const raw = Array.from({ length: count }, (_, k) => {
    const angle = start + (2 * Math.PI * k) / count;
    return { x: Math.cos(angle), y: Math.sin(angle) };
  });
  const extentOf = (values: readonly number[]) => {
    const low = Math.min(...values);
    const high = Math.max(...values);
    return (value: number) => (high - low < 1e-6 ? 0 : ((value - low) / (high - low)) * 2 - 1);
  };
  const x = extentOf(raw.map((corner) => corner.x));
  const y = extentOf(raw.map((corner) => corner.y));
  return raw.map((corner) => ({ x: x(corner.x), y: y(corner.y) }));
}

/**
 * Returns the size of one shard's group of nodes: the master, with a line of replicas beside it
 * (wide) or below it (tall).
 */
function groupSpan(members: number, radius: number, isWide: boolean) {
  const half = halfBox(radius);
  const file = Math.max(1, members - 1);
  const tall = half.up + half.down + 1;
  const wide = half.x * 2 + 1;
  if (members === 1) return { x: wide, y: tall };
  const gap = memberGap(radius, isWide);
  return isWide ? { x: wide + gap, y: tall * file } : { x: wide * file, y: tall + gap };
}

/**
 * Returns the distance from a master to its replicas, which leaves space to draw the replication
 * link and its lag.
 */
function memberGap(radius: number, isWide: boolean): number {
  const half = halfBox(radius);
  return (isWide ? half.x * 2 : half.up + half.down) + Math.max(4, radius * 1.5);
}

function placeGroup(
  group: CanvasShard,
  x: number,
  y: number,
  radius: number,
  isWide: boolean,
  outward: number,
): readonly NodePosition[] {
  const [first, ...rest] = group.nodes;
  if (first === undefined) return [];
  const gap = rest.length > 0 ? memberGap(radius, isWide) : 0;
  const half = halfBox(radius);
  const stride = isWide ? half.up + half.down + 1 : half.x * 2 + 1;
  const at = (index: number, along: number, across: number): NodePosition => ({
    index,
    shard: group.shard,
    x: x + (isWide ? along * outward : across),
    y: y + (isWide ? across : along),
    radius: index === first ? radius : radius * 0.86,
  });
  return [
    at(first, -gap / 2, 0),
    ...rest.map((index, place) => at(index, gap / 2, (place - (rest.length - 1) / 2) * stride)),
  ];
}

function bestGrid(groups: readonly CanvasShard[], width: number, height: number): Candidate | null {
  const usable = height - CLIENTS_MARGIN;
  let best: Candidate | null = null;
  for (let columns = 1; columns <= groups.length; columns++)
    for (const isWide of [true, false]) {
      const floor: number = best === null ? RADIUS_MIN : best.radius + 1;
      best =
        largestThatFits(floor, radiusMax(width, height), (radius) => {
          const places = onGrid(groups, width, usable, radius, columns, isWide);
          return fits(places, radius, width, usable, null) ? places : null;
        }) ?? best;
    }
  return best;
}

function onGrid(
  groups: readonly CanvasShard[],
  width: number,
  height: number,
  radius: number,
  columns: number,
  isWide: boolean,
): readonly NodePosition[] {
  const rows = Math.ceil(groups.length / columns);
  const cellWidth = (width - MARGIN) / columns;
  const cellHeight = (height - MARGIN - PARTITION_MARGIN) / rows;
  return groups.flatMap((group, k) => {
    const x = MARGIN / 2 + cellWidth * ((k % columns) + 0.5);
    const y = MARGIN + PARTITION_MARGIN + cellHeight * (Math.floor(k / columns) + 0.5);
    return placeGroup(group, x, y, radius, isWide, 1);
  });
}

/**
 * The layout for a window in which nothing fits: a plain grid of the smallest symbols, overlapping
 * if necessary.
 */
function fallback(groups: readonly CanvasShard[], width: number, height: number): Candidate {
  const columns = Math.ceil(Math.sqrt(groups.length));
  return { radius: RADIUS_MIN, places: onGrid(groups, width, height, RADIUS_MIN, columns, false) };
}
