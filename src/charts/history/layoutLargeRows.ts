/**
 * Lays out the timeline rows of a large cluster: a summary row for each site, a summary row for the
 * shards without a master, then one row for each node of the selected shard.
 */
import { layoutRows, type Row, type TimelineRows } from '../timeline/layoutRows.ts';

const BAND_MIN_PX = 11;
const BAND_MAX_PX = 40;
/**
 * The preferred height of a node's timeline row, used if the site summary rows leave enough space.
 */
const LANE_PX = 18;

export function layoutLargeRows(size: {
  readonly heightPx: number;
  readonly sites: number;
  readonly lanes: number;
  readonly shards: number;
  readonly scrollPx: number;
}): TimelineRows {
  const lanes = Array.from({ length: size.lanes }, () => ({ isNamed: true, isWrong: false }));
  const bare = layoutRows({ ...size, lanes: [] });
  const topPx = bare.lanes.yPx;
  const roomPx = size.heightPx - topPx - bare.clients.heightPx - 4;
  const sparePx = Math.floor((roomPx - size.lanes * LANE_PX) / (size.sites + 1));
  const heightPx = Math.min(BAND_MAX_PX, Math.max(BAND_MIN_PX, sparePx));
  const bandsPx = heightPx * (size.sites + 1);
  const band = (at: number): Row => ({ yPx: topPx + at * heightPx, heightPx });
  const below = layoutRows({ ...size, lanes, heightPx: size.heightPx - bandsPx });
  const lanesPx = size.lanes === 0 ? 0 : below.lanes.heightPx;
  return {
    ...below,
    cluster: {
      sites: Array.from({ length: size.sites }, (_, at) => band(at)),
      masterless: band(size.sites),
    },
    lanes: { yPx: topPx + bandsPx, heightPx: lanesPx },
    clients: { ...below.clients, yPx: topPx + bandsPx + lanesPx + 4 },
  };
}
