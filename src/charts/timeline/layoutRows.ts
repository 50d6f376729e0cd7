/**
 * Lays out the timeline's rows: the fault row at the top, one row (called a lane) per node, and the
 * client availability rows fixed at the bottom. Positions are CSS pixels from the top of the
 * drawing.
 *
 * If the lanes do not fit, their height is reduced first. If that is not enough, unlabelled lanes
 * are made thinner, shards with problems move to the top, and the rest scroll.
 */

export interface TimelineRows {
  readonly axis: Row;
  readonly faults: Row;
  /**
   * The per-site rows of a large cluster. Such a cluster has per-node rows only for the selected
   * shard.
   */
  readonly cluster?: SiteBands;
  /** The viewport in which the per-node rows (lanes) scroll. */
  readonly lanes: Row;
  /** The position and height of each node's row, relative to the top of the first node's row. */
  readonly laneRows: readonly Row[];
  /**
   * Total height of all node rows. They scroll if this exceeds the viewport height,
   * `lanes.heightPx`.
   */
  readonly lanesTotalPx: number;
  readonly scrollPx: number;
  readonly clients: Row;
  readonly stripHeightPx: number;
  /**
   * Whether all shards share one client availability row, because there are too many shards to give
   * each its own.
   */
  readonly isMerged: boolean;
}

export interface SiteBands {
  readonly sites: readonly Row[];
  readonly masterless: Row;
}

/**
 * The priority of a node's timeline row (lane), used when there is not enough height for all rows.
 */
export interface LaneNeed {
  /**
   * Whether the node's row must be tall enough to show the node's name. This applies to masters,
   * Sentinels and the selected node.
   */
  readonly isNamed: boolean;
  /** Whether the node belongs to a shard that currently has a problem. */
  readonly isWrong: boolean;
}

export interface Row {
  readonly yPx: number;
  readonly heightPx: number;
}

const AXIS_PX = 16;
const FAULTS_PX = 20;
const LANE_MIN_PX = 13;
/**
 * Heights of a node's row, with and without its name, when there is not enough space for all rows.
 */
const NAMED_PX = 12;
const SLIM_PX = 4;
const LANE_MAX_PX = 24;
const STRIP_MIN_PX = 5;
const STRIP_MAX_PX = 12;
const MERGED_PX = 16;
const CLIENTS_MAX_SHARE = 0.22;

export function layoutRows(size: {
  readonly heightPx: number;
  readonly lanes: readonly LaneNeed[];
  readonly shards: number;
  readonly scrollPx: number;
}): TimelineRows {
  const { heightPx, lanes, shards } = size;
  const top = AXIS_PX + FAULTS_PX;
  const clientsMax = Math.max(STRIP_MAX_PX, Math.floor(heightPx * CLIENTS_MAX_SHARE));
  const fitting = shards > 0 ? Math.floor(clientsMax / shards) : 0;
  const isMerged = shards > 0 && fitting < STRIP_MIN_PX;
  const stripHeightPx = isMerged ? MERGED_PX : Math.min(STRIP_MAX_PX, fitting);
  const clientsHeight = isMerged ? stripHeightPx : stripHeightPx * shards;
  const lanesWindow = Math.max(LANE_MIN_PX, heightPx - top - clientsHeight - 4);
  const laneRows = layoutLanes(lanes, lanesWindow);
  const lanesTotalPx = laneRows.reduce((sum, lane) => sum + lane.heightPx, 0);
  const scrollMax = Math.max(0, lanesTotalPx - lanesWindow);
  const lanesHeight = Math.min(lanesWindow, Math.max(lanesTotalPx, LANE_MIN_PX));
  return {
    axis: { yPx: 0, heightPx: AXIS_PX },
    faults: { yPx: AXIS_PX, heightPx: FAULTS_PX },
    lanes: { yPx: top, heightPx: lanesHeight },
    laneRows,
    lanesTotalPx,
    scrollPx: Math.min(scrollMax, Math.max(0, size.scrollPx)),
    clients: { yPx: top + lanesHeight + 4, heightPx: clientsHeight },
    stripHeightPx,
    isMerged,
  };
}

function layoutLanes(needs: readonly LaneNeed[], windowPx: number): readonly Row[] {
  const evenPx = needs.length > 0 ? Math.floor(windowPx / needs.length) : LANE_MAX_PX;
  const isRoomy = evenPx >= LANE_MIN_PX;
  const lanes = [...needs.keys()];
  const isWrong = (lane: number): boolean => needs[lane]?.isWrong === true;
  const order = isRoomy
    ? lanes
    : [...lanes.filter(isWrong), ...lanes.filter((lane) => !isWrong(lane))];
  const rows: Row[] = [];
  let yPx = 0;
  for (const lane of order) {
    const tightPx = needs[lane]?.isNamed === true ? NAMED_PX : SLIM_PX;
    const heightPx = isRoomy ? Math.min(LANE_MAX_PX, evenPx) : tightPx;
    rows[lane] = { yPx, heightPx };
    yPx += heightPx;
  }
  return rows;
}

const NO_ROW: Row = { yPx: 0, heightPx: 0 };

/** Returns the position and height of a node's row in drawing coordinates, after scrolling. */
export function laneRow(rows: TimelineRows, lane: number): Row {
  const { yPx, heightPx } = rows.laneRows[lane] ?? NO_ROW;
  return { yPx: rows.lanes.yPx + yPx - rows.scrollPx, heightPx };
}

/** Returns the nearest scroll position at which a node's timeline row (lane) is fully visible. */
export function scrollToLane(rows: TimelineRows, lane: number): number {
  const { yPx, heightPx } = rows.laneRows[lane] ?? NO_ROW;
  const low = yPx + heightPx - rows.lanes.heightPx;
  return Math.max(0, Math.min(yPx, Math.max(low, rows.scrollPx)));
}

/** Returns the indices of the node rows (lanes) that are at least partly visible. */
export function visibleLanes({ laneRows, lanes, scrollPx }: TimelineRows): readonly number[] {
  return [...laneRows.keys()].filter((lane) => {
    const { yPx, heightPx } = laneRows[lane] ?? NO_ROW;
    return yPx + heightPx > scrollPx && yPx < scrollPx + lanes.heightPx;
  });
}

/** Returns the index of the node row (lane) at a y coordinate, or -1 if there is none. */
export function laneAtPx({ laneRows, lanes, scrollPx }: TimelineRows, yPx: number): number {
  const insidePx = yPx - lanes.yPx;
  if (insidePx < 0 || insidePx >= lanes.heightPx) return -1;
  const atPx = insidePx + scrollPx;
  return laneRows.findIndex((lane) => atPx >= lane.yPx && atPx < lane.yPx + lane.heightPx);
}
