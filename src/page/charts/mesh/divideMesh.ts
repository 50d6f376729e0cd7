/** Divides the mesh's room between the sides of a partition, and each side between its sites. */
import { bottomOf, rightOf, type Box } from '../cards/Box.ts';
import type { Point } from '../hitTest.ts';

/** The places of the nodes of each site on one side. Without sites, a side has one such group. */
export type SideShape = readonly (readonly number[])[];

export interface Region {
  readonly box: Box;
  /** The room for the heading, in one line or two. */
  readonly head: Box | null;
}

export interface SideRegion extends Region {
  /** Empty if the side has a single site, or no room to show its sites. */
  readonly sites: readonly Region[];
}

/** The nodes that stand on one ellipse. */
export interface NodeRing {
  readonly places: readonly number[];
  readonly box: Box;
  readonly side: number;
}

export interface Division {
  readonly sides: readonly SideRegion[];
  readonly rings: readonly NodeRing[];
  /** The lines between the sides. */
  readonly dividers: readonly (readonly [Point, Point])[];
}

type Size = Pick<Box, 'width' | 'height'>;

export const HEAD_LINE = 1.7;
/** A side's heading needs this width to have the verdict on writes in its first line. */
const ONE_LINE_WIDTH = 23;
/** The room between two sides, which the partition's gap fills. Its label fits into it. */
export const SIDE_GAP = { width: 3, height: 1.9 };
const SITE_GAP = { width: 1, height: 0.5 };
const SIDE_MIN = { width: 11, height: 5.4 };
const SITE_MIN = { width: 7.5, height: 4.6 };
const MARGIN = 0.6;
/** The room below the regions, into which the labels of lines and of slow links reach. */
const FOOT = 1.3;
const HEAD_PADDING = 0.7;

/** Returns the possible divisions of a room, with the preferred one first. */
export function listDivisions(sides: readonly SideShape[], room: Size): readonly Division[] {
  const whole = { x: 0, y: 0, width: room.width, height: room.height };
  const [first = []] = sides;
  if (sides.length <= 1 && first.length <= 1) {
    const rings = [{ places: first.flat(), box: whole, side: 0 }];
    return [{ sides: [{ box: whole, head: null, sites: [] }], rings, dividers: [] }];
  }
  const inner = inset(whole, MARGIN, MARGIN, FOOT);
  if (sides.length === 1)
    return listGrids(inner, first, SITE_MIN, SITE_GAP).map((boxes) => {
      const { sites, rings } = fillSites(first, boxes, 0);
      return { sides: [{ box: whole, head: null, sites }], rings, dividers: [] };
    });
  const members = sides.map((side) => side.flat());
  return listGrids(inner, members, SIDE_MIN, SIDE_GAP).map((boxes) => {
    const filled = boxes.map((box, at) => fillSide(sides[at] ?? [], box, at));
    return {
      sides: filled.map(({ region }) => region),
      rings: filled.flatMap(({ rings }) => rings),
      dividers: dividersOf(boxes, inner),
    };
  });
}

function fillSide(
  shape: SideShape,
  box: Box,
  side: number,
): { readonly region: SideRegion; readonly rings: readonly NodeRing[] } {
  const { head, body } = withHead(box, box.width < ONE_LINE_WIDTH ? 2 : 1);
  const [boxes = []] = listGrids(inset(body, 0.4, 0.3, 0.4), shape, SITE_MIN, SITE_GAP);
  if (shape.length === 1 || !boxes.every((one) => holds(one, SITE_MIN))) {
    const places = shape.flat().toSorted((a, b) => a - b);
    return { region: { box, head, sites: [] }, rings: [{ places, box: body, side }] };
  }
  const { sites, rings } = fillSites(shape, boxes, side);
  return { region: { box, head, sites }, rings };
}

function fillSites(
  shape: SideShape,
  boxes: readonly Box[],
  side: number,
): { readonly sites: readonly Region[]; readonly rings: readonly NodeRing[] } {
  return {
    sites: boxes.map((box) => ({ box, head: withHead(box, 1).head })),
    rings: boxes.map((box, at) => ({ places: shape[at] ?? [], box: withHead(box, 1).body, side })),
  };
}

function withHead(box: Box, lines: number): { readonly head: Box; readonly body: Box } {
  const head = { ...inset(box, HEAD_PADDING, 0.25, 0), height: lines * HEAD_LINE };
  // The ring's own margin separates the nodes from the heading.
  return { head, body: inset(box, 0, head.height, 0) };
}

function inset({ x, y, width, height }: Box, beside: number, top: number, bottom: number): Box {
  return { x: x + beside, y: y + top, width: width - 2 * beside, height: height - top - bottom };
}

function holds(box: Size, least: Size): boolean {
  return box.width >= least.width - 1e-6 && box.height >= least.height - 1e-6;
}

/** Arranges groups in columns, in rows and in grids. Only if none of those has room is a smaller one returned. */
function listGrids(box: Box, groups: SideShape, least: Size, gap: Size): readonly Box[][] {
  const { length } = groups;
  const lines = box.width > 1.4 * box.height ? [length, 1] : [1, length];
  const counts = new Set([
    ...lines,
    ...(length > 3 ? [2, 3].map((n) => Math.ceil(length / n)) : []),
    2,
  ]);
  const grids = [...counts].map((columns) => gridOf(box, groups, columns, least, gap));
  const roomOf = (grid: readonly Box[]): number =>
    Math.min(...grid.flatMap((one) => [one.width / least.width, one.height / least.height]));
  const fitting = grids.filter((grid) => grid.every((one) => holds(one, least)));
  return fitting.length > 0 ? fitting : grids.toSorted((a, b) => roomOf(b) - roomOf(a)).slice(0, 1);
}

function gridOf(box: Box, groups: SideShape, columns: number, least: Size, gap: Size): Box[] {
  const rows = Array.from({ length: Math.ceil(groups.length / columns) }, (_, row) =>
    groups.slice(row * columns, (row + 1) * columns).map(({ length }) => length),
  );
  const largest = rows.map((counts) => Math.max(...counts));
  return share(box.y, box.height, largest, least.height, gap.height).flatMap(([y, height], row) =>
    share(box.x, box.width, rows[row] ?? [], least.width, gap.width).map(([x, width]) => ({
      x,
      y,
      width,
      height,
    })),
  );
}

/** Each part gets the least length, and the rest is shared by the numbers of nodes. */
function share(
  start: number,
  length: number,
  counts: readonly number[],
  least: number,
  gap: number,
): readonly (readonly [start: number, length: number])[] {
  const usable = length - gap * (counts.length - 1);
  const base = Math.min(least, usable / counts.length);
  const weights = counts.map((count) => count - 0.7);
  const unit = (usable - base * counts.length) / weights.reduce((sum, one) => sum + one, 0);
  let next = start;
  return weights.map((weight) => {
    const part = [next, base + weight * unit] as const;
    next += part[1] + gap;
    return part;
  });
}

function dividersOf(boxes: readonly Box[], within: Box): Division['dividers'] {
  return boxes.slice(1).map((box, at) => {
    const [x, y] = [box.x - SIDE_GAP.width / 2, box.y - SIDE_GAP.height / 2] as const;
    return box.y === boxes[at]?.y
      ? [
          { x, y: box.y },
          { x, y: bottomOf(box) },
        ]
      : [
          { x: within.x, y },
          { x: rightOf(within), y },
        ];
  });
}
