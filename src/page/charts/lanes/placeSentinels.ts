/** Places the Sentinels in a row below the lanes, each in the column of its place. */
import { clamp } from '../cards/Box.ts';
import { TAG_HEIGHT, type PlacedCard } from '../cards/CardsLayout.ts';
import { lengthAt, type LayoutPlan } from './LayoutPlan.ts';
import type { HorizontalExtent, Widths } from './planWidths.ts';

const PITCH = { plain: 13, staged: 17 };
const INSET = 1.8;

function sizesOf({ lines, shape, isNarrow }: LayoutPlan, share: number) {
  const height = lengthAt(lines > 0 ? [2.9, isNarrow ? 3.2 : 4.4] : [1.9, 2.6], share);
  return {
    above: lengthAt(lines > 0 ? [1.9, isNarrow ? 4.5 : 3] : [1, 2], share),
    height,
    width: Math.max(height, shape.sentinelNameWidth + 1),
    tagsHeight: TAG_HEIGHT * (shape.isStaged && lines > 0 ? 2 : 1) + 0.15,
  };
}

/** The Sentinels of each band, and how many of them fit in one row. */
function groupsOf(plan: LayoutPlan, { blocks }: Widths) {
  const { bands, sentinels } = plan.shape;
  const least = Math.max(sizesOf(plan, 0).width + 1.2, plan.lines > 0 ? 5.2 : 0);
  return bands.map(({ nodes }, at) => {
    const band = blocks[0]?.bands[at] as HorizontalExtent;
    const inset = bands.length > 1 ? Math.min(INSET, band.width / 8) : 0;
    const room = { x: band.x + inset, width: band.width - 2 * inset };
    const own = sentinels.filter((node) => nodes.includes(node));
    return { room, own, across: clamp(Math.floor(room.width / least), 1, Math.max(1, own.length)) };
  });
}

export function sentinelsHeightOf(plan: LayoutPlan, widths: Widths, share: number): number {
  const { above, height, tagsHeight } = sizesOf(plan, share);
  const rows = Math.max(
    ...groupsOf(plan, widths).map(({ own, across }) => Math.ceil(own.length / across)),
  );
  return rows === 0 ? 0 : above + rows * (height + tagsHeight + 0.5) - 0.5;
}

export function placeSentinels(
  plan: LayoutPlan,
  widths: Widths,
  top: number,
  share: number,
): PlacedCard[] {
  const { above: distance, height, width, tagsHeight } = sizesOf(plan, share);
  const columns = widths.blocks[0]?.columns ?? [];
  return groupsOf(plan, widths).flatMap(({ room, own, across }) => {
    const pitch = Math.min(PITCH[plan.shape.isStaged ? 'staged' : 'plain'], room.width / across);
    const above = columns.filter((x) => x >= room.x - INSET && x < room.x + room.width);
    // The row stands near the first master, but also within reach of a promoted replica.
    const middle = 0.8 * (above[0] ?? room.x) + 0.2 * (above.at(-1) ?? room.x) + widths.card / 2;
    const left = clamp(middle - (across * pitch) / 2, room.x, room.x + room.width - across * pitch);
    return own.map((node, at) => {
      const x = left + (at % across) * pitch;
      const y = top + distance + Math.floor(at / across) * (height + tagsHeight + 0.5);
      const tags = {
        x: x + 0.15,
        y: y + height + 0.15,
        width: pitch - 0.3,
        height: tagsHeight - 0.15,
      };
      const box = {
        x: x + (pitch - Math.min(width, pitch - 0.4)) / 2,
        y,
        width: Math.min(width, pitch - 0.4),
        height,
      };
      return { ...box, node, lane: -1, lines: 0, tags, piles: { left: null, right: null } };
    });
  });
}
