/**
 * Draws the per-site rows of a large cluster's timeline as stacked areas whose heights show shard
 * counts. The shards that started in the site are at the bottom. Shards that failed over to the
 * site are above them, in the colour of their original site. Shards that are waiting for a failover
 * are pale, and shards that cannot fail over are red.
 */
import type { LargeClusterHistory } from '../../charts/history/LargeClusterHistory.ts';
import { stackCounts, type StackSpace } from '../../charts/history/stackCounts.ts';
import type { SpanTrack } from '../../charts/timeline/SpanTrack.ts';
import { statusFill, type Fill } from '../shared/largeCluster/statusFill.ts';
import type { Surface } from '../../ui/Surface.ts';

interface Layer {
  readonly track: SpanTrack;
  readonly fill: Fill;
}

/**
 * Minimum height of one layer of the stacked chart, so that one shard in five hundred is still
 * visible.
 */
const LAYER_MIN_PX = 2;
/**
 * Minimum number of shards that a summary row's full height represents, so that a single failover
 * does not look like a major outage.
 */
const FULL_MIN = 3;

/** @param band a site's index or, after the last site, the row of shards without a master */
export function drawCounts(
  plot: Surface,
  history: LargeClusterHistory,
  band: number,
  space: StackSpace,
): void {
  const { context: c, palette, height } = plot;
  const layers = layersOf(plot, history, band);
  const { inSite, masterless } = history.most;
  const full = band < history.sites.length ? inSite : Math.max(FULL_MIN, masterless);
  const tracks = layers.map(({ track }) => track);
  for (const { x0, x1, counts } of stackCounts(tracks, space)) {
    const x = Math.round(x0);
    const width = Math.max(1, Math.round(x1) - Math.round(x0));
    c.fillStyle = palette.colour['line-2'];
    c.fillRect(x, height - 1, width, 1);
    let y = height;
    for (const [at, count] of counts.entries()) {
      if (count === 0) continue;
      const layerPx = Math.max(LAYER_MIN_PX, (count / full) * height);
      y = Math.max(0, y - layerPx);
      c.fillStyle = layers[at]?.fill ?? palette.colour.ink;
      c.fillRect(x, y, width, layerPx);
    }
  }
}

function layersOf(plot: Surface, history: LargeClusterHistory, band: number): readonly Layer[] {
  const fill = (home: number, availability: Parameters<typeof statusFill>[2]): Fill =>
    statusFill(plot, history.cluster.sites[home]?.mark, availability);
  const site = history.sites[band];
  if (site === undefined)
    return [
      { track: history.stuckCount, fill: fill(0, 'stuck') },
      ...history.waiting.map((track, home) => ({ track, fill: fill(home, 'waits') })),
    ];
  const homes = [...site.served.entries()].toSorted(([a], [b]) => +(b === band) - +(a === band));
  return [
    ...homes.map(([home, track]) => ({ track, fill: fill(home, 'served') })),
    { track: site.refusing, fill: fill(band, 'refused') },
    { track: site.unaware, fill: fill(band, 'waits') },
  ];
}
