/**
 * Draws the per-site rows of a large cluster's timeline as stacked areas whose heights show shard
 * counts. The shards that started in the site are at the bottom. Shards that failed over to the
 * site are above them, in the colour of their original site. Shards that are waiting for a failover
 * are pale, and shards that cannot fail over are red.
 */
import type { LargeClusterHistory } from '../../charts/history/LargeClusterHistory.ts';
import { stackCounts } from '../../charts/history/stackCounts.ts';
import type { Row } from '../../charts/timeline/layoutRows.ts';
import type { TimelineSpace } from '../../charts/timeline/layoutTimeline.ts';
import type { SpanTrack } from '../../charts/timeline/SpanTrack.ts';
import type { Surface } from '../../ui/LiveCanvas.tsx';
import { statusFill, type Fill } from '../large/statusFill.ts';

interface Layer {
  readonly track: SpanTrack;
  readonly fill: Fill;
}

/**
 * Minimum height of one layer of the stacked chart, so that one shard in five hundred is still
 * visible.
 */
const LAYER_MIN_PX = 2;
const GAP_PX = 3;
/**
 * Minimum number of shards that a summary row's full height represents, so that a single failover
 * does not look like a major outage.
 */
const FULL_MIN = 3;

export function drawCounts(
  plot: Surface,
  history: LargeClusterHistory,
  space: TimelineSpace,
): void {
  const bands = space.rows.cluster;
  if (bands === undefined) return;
  const { cluster, most, sites, waiting } = history;
  const fill = (home: number, availability: Parameters<typeof statusFill>[2]): Fill =>
    statusFill(plot, cluster.sites[home]?.mark, availability);
  for (const [site, { served, refusing, unaware }] of sites.entries()) {
    const homes = [...served.entries()].toSorted(([a], [b]) => +(b === site) - +(a === site));
    const layers = [
      ...homes.map(([home, track]) => ({ track, fill: fill(home, 'served') })),
      { track: refusing, fill: fill(site, 'refused') },
      { track: unaware, fill: fill(site, 'waits') },
    ];
    drawBand(plot, layers, bands.sites[site], most.inSite, space);
  }
  const layers = [
    { track: history.stuckCount, fill: fill(0, 'stuck') },
    ...waiting.map((track, home) => ({ track, fill: fill(home, 'waits') })),
  ];
  drawBand(plot, layers, bands.masterless, Math.max(FULL_MIN, most.masterless), space);
}

function drawBand(
  { context: c, palette }: Surface,
  layers: readonly Layer[],
  row: Row | undefined,
  full: number,
  space: TimelineSpace,
): void {
  if (row === undefined) return;
  const bottom = row.yPx + row.heightPx;
  const tracks = layers.map(({ track }) => track);
  for (const { x0, x1, counts } of stackCounts(tracks, space)) {
    const [x, width] = [Math.round(x0), Math.max(1, Math.round(x1) - Math.round(x0))];
    c.fillStyle = palette.colour['line-2'];
    c.fillRect(x, bottom - 1, width, 1);
    let y = bottom;
    for (const [at, count] of counts.entries()) {
      if (count === 0) continue;
      const height = Math.max(LAYER_MIN_PX, (count / full) * (row.heightPx - GAP_PX));
      y = Math.max(row.yPx, y - height);
      c.fillStyle = layers[at]?.fill ?? palette.colour.ink;
      c.fillRect(x, y, width, height);
    }
  }
}
