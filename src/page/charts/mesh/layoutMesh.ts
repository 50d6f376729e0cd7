/** Places the nodes of the mesh on an ellipse for each site or side of a partition. All lengths are in em. */
import { boxAround, centreOf, overlaps, type Box } from '../cards/Box.ts';
import type { Point } from '../hitTest.ts';
import { textEm } from '../../../model/base/textEm.ts';
import { must } from '../../../model/base/assert.ts';
import { listDivisions, type Division, type NodeRing, type SideShape } from './divideMesh.ts';

export interface MeshShape {
  /** In the order in which they stand. Under Sentinel, the Sentinels come first. */
  readonly names: readonly string[];
  readonly sentinels: number;
  readonly sides: readonly SideShape[];
}

export interface MeshRoom {
  readonly width: number;
  readonly height: number;
  /** The smallest font size that may be used. */
  readonly smallEm: number;
}

/** A `header` has the name and the role, a `chip` only the name, and a `dot` no text. */
export type NodeDetail = 'header' | 'chip' | 'dot';

export interface MeshLayout extends MeshRoom, Omit<Division, 'rings'> {
  readonly detail: NodeDetail;
  /** The font size of the names, and the names as they fit. */
  readonly nameEm: number;
  readonly names: readonly string[];
  readonly boxes: readonly Box[];
  /** The ring of each place. */
  readonly rings: readonly NodeRing[];
}

interface Level {
  readonly detail: NodeDetail;
  readonly nameEm: number;
  readonly charsMax: number;
  /** The width beside the name. */
  readonly extra: number;
  readonly height: number;
  /** The least distance between two nodes, which leaves room for a ring or a short link. */
  readonly gap: number;
}

/** Up to this many nodes, the mesh draws every link and every heartbeat. */
export const ALL_LINKS_MAX = 12;
/** A node's ring reaches this far beyond its box. */
export const RING_REACH = 0.6;
/** Above this many nodes, or above `ALL_LINKS_MAX` on a phone, only the nodes involved have a name. */
const NAMED_MAX = 30;
const PHONE_WIDTH = 36;
const NAME_CHARS_MAX = 24;
/** The margin leaves room for the ring at a node's corner. */
const MARGIN = 1.1;
/** A wider ellipse would have long runs of nodes in a row, whose links cover each other. */
const ASPECT_MAX = 3;
/** A flat region has few nodes, which need its whole width. */
const REGION_ASPECT_MAX = 8;
const SENTINEL_PADDING = 0.7;
const STEPS = 720;
/** Shares of the distance between two nodes by which a ring may turn, so that a few nodes fit a narrow region. */
const TURNS = [0, 0.5, 0.25];
/** Two nodes stand above each other, and three have one on top, so that few links between regions pass a node. */
const TURNS_OF_FEW: Readonly<Record<number, readonly number[]>> = {
  2: [0.5, 0, 0.25],
  3: [0.25, 0, 0.5],
};

/** Chooses the most detailed level that fits. Within a side, the sites give way to the nodes' names. */
export function layoutMesh(shape: MeshShape, room: MeshRoom): MeshLayout {
  const merged = shape.sides.map((side) => [side.flat().toSorted((a, b) => a - b)]);
  const canMerge = shape.sides.length > 1 && shape.sides.some(({ length }) => length > 1);
  const levels = levelsFor(shape.names.length, room);
  const candidates = [false, true].flatMap((hasDots) =>
    (canMerge ? [shape.sides, merged] : [shape.sides]).flatMap((sides) => {
      const divisions = listDivisions(sides, room);
      return levels
        .filter(({ detail }) => (detail === 'dot') === hasDots)
        .flatMap((level) => divisions.map((division) => ({ level, division })));
    }),
  );
  let layout: MeshLayout | undefined;
  for (const { level, division } of candidates) {
    const placed = place(shape, room, level, division);
    layout = placed.layout;
    if (placed.fits) break;
  }
  return must(layout, 'there is a level of detail');
}

function levelsFor(count: number, { width, smallEm }: MeshRoom): readonly Level[] {
  const header = {
    detail: 'header',
    nameEm: 1.15,
    charsMax: NAME_CHARS_MAX,
    extra: 7.1,
    height: 2.6,
    gap: 2.4,
  } as const;
  const chip = {
    detail: 'chip',
    nameEm: 1.1,
    charsMax: NAME_CHARS_MAX,
    extra: 1.6,
    height: 2.3,
    gap: 1.2,
  } as const;
  const small = { ...chip, nameEm: smallEm, extra: 0.8, height: 1.7, gap: 0.45 };
  const dot = {
    detail: 'dot',
    nameEm: smallEm,
    charsMax: 12,
    extra: 1.1,
    height: 1.1,
    gap: 0.1,
  } as const;
  const dots = [dot, { ...dot, extra: 0.7, height: 0.7 }];
  if (count > (width < PHONE_WIDTH ? ALL_LINKS_MAX : NAMED_MAX)) return dots;
  const shortened = [12, 8, 6].map((charsMax) => ({ ...small, charsMax }));
  return [header, chip, small, ...shortened, ...dots];
}

function place(
  shape: MeshShape,
  room: MeshRoom,
  level: Level,
  division: Division,
): { readonly layout: MeshLayout; readonly fits: boolean } {
  const { detail, nameEm, extra, height } = level;
  const names = shape.names.map((name) => shortenName(name, level.charsMax));
  const widest = detail === 'dot' ? 0 : Math.max(1.2, ...names.map((name) => textEm(name, true)));
  const size = { width: widest * nameEm + extra, height };
  const boxes: Box[] = [];
  const rings: NodeRing[] = [];
  let fits = true;
  for (const ring of division.rings) {
    const sentinels = ring.places.filter((at) => at < shape.sentinels).length;
    const options = listTurned(ring, sentinels, size, level, division.rings.length > 1);
    const hasRoom = ring.box.width >= size.width + 2 * RING_REACH && ring.box.height >= height + 1;
    const spaced = options.find((one) => hasRoom && isSpaced(one, level.gap));
    fits &&= spaced !== undefined;
    ring.places.forEach((at, index) => {
      const box = (spaced ?? options[0])?.[index] as Box;
      boxes[at] = at < shape.sentinels ? roundBox(box, names[at] ?? '', level) : box;
      rings[at] = ring;
    });
  }
  return { layout: { ...room, ...division, detail, nameEm, names, boxes, rings }, fits };
}

/** A Sentinel is a circle, which becomes wider only for a long name. */
function roundBox(box: Box, name: string, { detail, nameEm }: Level): Box {
  const needed = detail === 'dot' ? 0 : textEm(name, true) * nameEm + SENTINEL_PADDING;
  return boxAround(centreOf(box), Math.min(box.width, Math.max(box.height, needed)), box.height);
}

/** Returns the boxes of a ring's nodes for each turn that it may take. */
function listTurned(
  { box, places: { length } }: NodeRing,
  sentinels: number,
  { width, height }: Pick<Box, 'width' | 'height'>,
  { detail, gap }: Level,
  isRegion: boolean,
): readonly (readonly Box[])[] {
  // A dot's name stands outside the ellipse.
  const [besideX, besideY] = detail === 'dot' ? [2.2, 1] : [0, 0];
  const least = detail === 'dot' ? 1 : 0.01;
  const radiusY = Math.max(least, (box.height - height) / 2 - MARGIN - besideY);
  const roomX = Math.max(least, (box.width - width) / 2 - MARGIN - besideX);
  const radii = {
    x: Math.min(roomX, (isRegion ? REGION_ASPECT_MAX : ASPECT_MAX) * radiusY + width),
    y: Math.min(radiusY, ASPECT_MAX * roomX + height),
  };
  const pointAt = pointFinder(radii, { x: width + gap, y: height + gap });
  const centre = centreOf(box);
  return (isRegion ? (TURNS_OF_FEW[length] ?? TURNS) : [0]).map((by) =>
    stretchTo(
      radii,
      turnsOf(length, sentinels).map((turn) => pointAt(turn + by / length)),
    ).map(({ x, y }) => boxAround({ x: centre.x + x, y: centre.y + y }, width, height)),
  );
}

/** Names often differ only in a number at their end. */
function shortenName(name: string, charsMax: number): string {
  const characters = Array.from(name);
  if (characters.length <= charsMax) return name;
  const start = Math.floor((charsMax - 1) / 3);
  return [...characters.slice(0, start), '…', ...characters.slice(start + 1 - charsMax)].join('');
}

/**
 * Each node's place as a share of a clockwise turn from the left. The Sentinels stand around the left end and the
 * servers around the right end, each group with its first node nearest to that end.
 */
function turnsOf(count: number, sentinels: number): readonly number[] {
  const places = Array.from({ length: count }, (_, at) => at);
  if (sentinels === 0)
    return places.map((at) => (at + (count === 2 ? 0 : count <= 4 ? 0.5 : 1)) / count);
  const servers = count - sentinels;
  const offset = (at: number, size: number): number =>
    size > 3 ? at - (size - 1) / 2 : size === 3 ? ([0, 1, -1][at] as number) : (size - 1) / 2 - at;
  return places.map((at) =>
    at < sentinels
      ? 1 + offset(at, sentinels) / count
      : 0.5 - offset(at - sentinels, servers) / count,
  );
}

/** Returns the point at a share of the way around the ellipse, measured in the boxes that fit along it. */
function pointFinder(radii: Point, spaced: Point): (turn: number) => Point {
  const pointAt = (step: number): Point => {
    const angle = (2 * Math.PI * step) / STEPS;
    return { x: -radii.x * Math.cos(angle), y: -radii.y * Math.sin(angle) };
  };
  const passed = [0];
  for (let step = 1; step <= STEPS; step++) {
    const [from, to] = [pointAt(step - 1), pointAt(step)] as const;
    const boxes = Math.max(Math.abs(to.x - from.x) / spaced.x, Math.abs(to.y - from.y) / spaced.y);
    passed.push((passed[step - 1] as number) + boxes);
  }
  const total = passed[STEPS] as number;
  return (turn) => pointAt(passed.findIndex((boxes) => boxes >= (turn % 1) * total - 1e-9));
}

/** A few nodes do not reach the ellipse's ends, so they are moved apart to use the room. */
function stretchTo(radii: Point, points: readonly Point[]): readonly Point[] {
  const stretch = (axis: 'x' | 'y'): ((value: number) => number) => {
    const values = points.map((point) => point[axis]);
    const [least, most] = [Math.min(...values), Math.max(...values)] as const;
    if (most - least < 0.1 * radii[axis]) return () => 0;
    return (value) => radii[axis] * ((2 * (value - least)) / (most - least) - 1);
  };
  const [alongX, alongY] = [stretch('x'), stretch('y')] as const;
  return points.map(({ x, y }) => ({ x: alongX(x), y: alongY(y) }));
}

function isSpaced(boxes: readonly Box[], gap: number): boolean {
  return boxes.every((box, at) => !boxes.slice(at + 1).some((other) => overlaps(box, other, gap)));
}
