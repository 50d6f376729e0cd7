/** The places at which a dragged node or client can be dropped. */
import { touches, type Box } from '../cards/Box.ts';
import type { CardsLayout } from '../cards/CardsLayout.ts';
import type { Point } from '../hitTest.ts';

/** For a node, a new side of the partition. For a client, every side. */
export const NEW_SIDE = -1;

export interface DropTarget {
  readonly box: Box;
  /** A side of the partition, or `NEW_SIDE`. */
  readonly side: number;
  /** The edge of the picture at which a target for `NEW_SIDE` lies. */
  readonly edge: 'left' | 'right' | 'top' | null;
}

const EDGE = { widthMax: 6.5, height: 2.8 };

/** A node opens a gap at the left or the right edge, and a client reaches every side from the top. */
export function dropTargetsOf(layout: CardsLayout, isClient: boolean): readonly DropTarget[] {
  const { width, height, gaps, bands } = layout;
  const reach = Math.min(EDGE.widthMax, width / 7);
  const strip = { y: 0, width: reach, height };
  const edges: readonly DropTarget[] = isClient
    ? [{ box: { x: 0, y: 0, width, height: EDGE.height }, side: NEW_SIDE, edge: 'top' }]
    : [
        { box: { ...strip, x: 0 }, side: NEW_SIDE, edge: 'left' },
        { box: { ...strip, x: width - reach }, side: NEW_SIDE, edge: 'right' },
      ];
  const sides = (gaps.length > 0 ? bands : []).map(({ x, y, side, ...size }) => ({
    box: { x, y, width: size.width, height: size.height },
    side,
    edge: null,
  }));
  return [...edges, ...sides];
}

/** Beside the lanes, the nearest side counts. Returns null if the picture has no sides. */
export function dropTargetAt(layout: CardsLayout, at: Point, isClient: boolean): DropTarget | null {
  const targets = dropTargetsOf(layout, isClient);
  const within = {
    x: Math.max(0.1, Math.min(layout.width - 0.1, at.x)),
    y: Math.max(0.1, Math.min(layout.height - 0.1, at.y)),
  };
  const sides = targets.filter(({ edge }) => edge === null);
  return (
    targets.find(({ box, edge }) => edge !== null && touches(within, within, box)) ??
    sides.findLast(({ box }) => box.x <= at.x) ??
    sides[0] ??
    null
  );
}
