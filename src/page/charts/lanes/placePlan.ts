/** Turns a plan into a layout, if the plan fits its area. */
import { bottomOf, boxAround, centreOf, rightOf, type Box } from '../cards/Box.ts';
import type { CardsLayout, Gap, PlacedBand, PlacedLane } from '../cards/CardsLayout.ts';
import { PADDING, placeAbove, placeBeside, withStems } from './placeClients.ts';
import { lanesHeightOf, placeLanes } from './placeLanes.ts';
import { placeSentinels, sentinelsHeightOf } from './placeSentinels.ts';
import { shareWithin, type LayoutPlan } from './LayoutPlan.ts';
import { planWidths, type Widths } from './planWidths.ts';

const LEGEND_HEIGHT = 1.4;
const HEADING = { height: 1.5, padding: 0.4, inset: 1.2, oneLineWidthMin: 16 };
/** The lines of a client that reaches several sides pass below the gaps. */
const BYPASS_HEIGHT = 1.1;
const HEAL_BUTTON = { width: 4.3, height: 2 };
/** In a high picture, a lane grows by at most this much at its top and at its bottom. */
const LANE_PADDING_MAX = 1.4;

/** @param canScroll whether the layout may be higher than its area */
export function placePlan(plan: LayoutPlan, canScroll = false): CardsLayout | null {
  const { shape, area } = plan;
  const widths = planWidths(plan);
  if (widths === null) return null;
  const { bottom: top, ...above } = placeAbove(plan, widths);
  const headingHeight = headingHeightOf(plan, widths);
  const below = PADDING + (shape.hasLoadLegend ? LEGEND_HEIGHT : 0);
  const fixed = top + headingHeight + (hasBypass(plan) ? BYPASS_HEIGHT : 0) + below;
  const heightAt = (share: number): number =>
    fixed + lanesHeightOf(plan, share) + sentinelsHeightOf(plan, widths, share);
  const height = canScroll ? Math.max(area.height, heightAt(0)) : area.height;
  const share = shareWithin(height, heightAt);
  if (share === null) return null;
  const spare = Math.max(0, height - heightAt(share));
  const count = Math.ceil(shape.lanes.length / plan.blocks);
  const padding = Math.min(plan.isNarrow ? 0.4 : LANE_PADDING_MAX, spare / Math.max(1, count) / 2);
  const y = top + (plan.isNarrow ? 0 : (spare - 2 * count * padding) / 2);
  const { lanes, cards } = placeLanes(plan, widths, y + headingHeight, share, padding);
  const lanesBottom = Math.max(y + headingHeight, ...lanes.map(bottomOf));
  const bottom = lanesBottom + sentinelsHeightOf(plan, widths, share);
  const room = {
    y: above.bar ? top : PADDING,
    height: height - below - (above.bar ? top : PADDING),
  };
  const beside = plan.isNarrow
    ? { clients: [] }
    : placeBeside(plan, widths, room, (y + headingHeight + lanesBottom) / 2);
  if (beside === null) return null;
  const whole = { x: widths.margin, width: area.width - 2 * widths.margin };
  const lanesBox = { ...whole, y: y + headingHeight, height: lanesBottom - y - headingHeight };
  const rows = { y, height: bottom - y };
  const isThin = plan.lines === 0;
  return {
    ...area,
    ...above,
    ...beside,
    height,
    lanes,
    cards: [...cards, ...placeSentinels(plan, widths, lanesBottom, share)],
    clients: [...withStems(above.clients, lanesBox, area, widths), ...beside.clients],
    bands: placeBands(plan, widths, rows),
    gaps: placeGaps(widths, rows, lanes),
    ...(shape.hasLoadLegend && {
      loadLegend: { ...whole, y: height - LEGEND_HEIGHT - 0.1, height: LEGEND_HEIGHT },
    }),
    isThin,
    isDense: isThin && cards.length > 9,
    hasBlocks: plan.blocks > 1,
    channel: { x: Math.min(0.8, plan.spaceMin / 3), y: isThin ? 0.17 : 0.3 },
  };
}

function hasBypass({ shape: { bands, clients } }: LayoutPlan): boolean {
  const hasGap = bands.some(({ side }) => side > 0);
  return hasGap && clients.some(({ side }) => side < 0);
}

function headingHeightOf({ shape }: LayoutPlan, { blocks: [block] }: Widths): number {
  if (shape.bands.length < 2) return 0;
  const isOneLine = block?.bands.every(({ width }) => width >= HEADING.oneLineWidthMin);
  return (isOneLine ? 1 : 2) * HEADING.height + (isOneLine ? 2 : 1) * HEADING.padding;
}

function placeBands(
  plan: LayoutPlan,
  widths: Widths,
  rows: Pick<Box, 'y' | 'height'>,
): PlacedBand[] {
  const total = headingHeightOf(plan, widths);
  if (total === 0) return [];
  const hasTitle = total > 2 * HEADING.height;
  return widths.blocks.flatMap(({ bands, gaps, columns }) =>
    bands.map((extent, band) => {
      const box = { ...extent, ...rows };
      const gapAt = (x: number): number =>
        gaps.find((gap) => gap.x < x && x < gap.x + gap.width)?.width ?? 0;
      // The lines of the clients above the lanes pass to the left of the heading.
      const first = columns.find((x) => x > box.x) ?? 0;
      const x = Math.min(first, box.x + gapAt(box.x) / 2 + HEADING.inset + 0.5);
      const width = rightOf(box) - gapAt(rightOf(box)) * 0.7 - 0.3 - x;
      const line = {
        x,
        y: rows.y + HEADING.padding / (hasTitle ? 2 : 1),
        width,
        height: HEADING.height,
      };
      const headings = hasTitle
        ? { title: line, heading: { ...line, y: bottomOf(line) } }
        : { heading: line };
      return { ...box, ...headings, band, side: plan.shape.bands[band]?.side ?? 0 };
    }),
  );
}

/** The button stands between two lanes, where it covers no link. */
function placeGaps(
  { blocks }: Widths,
  rows: Pick<Box, 'y' | 'height'>,
  lanes: readonly PlacedLane[],
): Gap[] {
  const lane = lanes[Math.ceil(lanes.length / blocks.length / 2)];
  const y =
    lane && lanes.length > blocks.length ? lane.y - 0.3 : rows.y + HEAL_BUTTON.height / 2 + 0.2;
  return blocks
    .flatMap(({ gaps }) => gaps)
    .map((gap, at) => {
      const box = { ...gap, ...rows };
      const button = boxAround({ x: centreOf(box).x, y }, HEAL_BUTTON.width, HEAL_BUTTON.height);
      return { ...box, button: at === 0 ? button : null };
    });
}
