/**
 * Draws all slots as rows that fill one rectangle. The slots are sorted by the site of their
 * shard's initial master and coloured by availability.
 */
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import type { LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import type { ShardStatus } from '../../../charts/large/ClusterStatus.ts';
import { statusFill } from '../../shared/largeCluster/statusFill.ts';
import type { Surface } from '../../../ui/Surface.ts';

export interface ShareRun {
  readonly homeSite: number;
  readonly availability: ShardStatus['availability'];
  slots: number;
}

/**
 * The number of rows in the slot chart. It is kept low so that the area of a single shard out of
 * 500 is still visible.
 */
const LINES = 32;

/**
 * Orders the shards by site for the slot chart. A shard keeps its position when its master changes,
 * and adjacent shards that look the same are merged.
 */
export function sharesBySite(
  { cards, homeSiteOf }: LargeCluster,
  shards: readonly ShardStatus[],
): readonly ShareRun[] {
  const placeOf = ({ master }: ShardStatus): number =>
    (homeSiteOf[master] ?? 0) * cards.length + (cards[master]?.originalShard ?? 0);
  const runs: ShareRun[] = [];
  for (const { master, availability, slots } of shards.toSorted(
    (a, b) => placeOf(a) - placeOf(b),
  )) {
    const last = runs.at(-1);
    const home = homeSiteOf[master] ?? 0;
    if (last?.homeSite === home && last.availability === availability) last.slots += slots;
    else runs.push({ homeSite: home, availability, slots });
  }
  return runs;
}

export function drawShares(
  surface: Surface,
  cluster: LargeCluster,
  runs: readonly ShareRun[],
): void {
  const { context: c, palette, width, height } = surface;
  const perLine = SLOT_COUNT / LINES;
  const xOf = (slot: number): number => Math.round((slot / perLine) * width);
  const yOf = (line: number): number => Math.round((line / LINES) * height);
  c.fillStyle = palette.colour['paper-2'];
  c.fillRect(0, 0, width, height);
  let from = 0;
  for (const { homeSite, availability, slots } of runs) {
    c.fillStyle = statusFill(surface, cluster.sites[homeSite]?.mark, availability);
    for (const end = from + slots; from < end;) {
      const line = Math.floor(from / perLine);
      const column = from % perLine;
      const count = Math.min(end - from, perLine - column);
      const widthPx = Math.max(1, xOf(column + count) - xOf(column));
      c.fillRect(xOf(column), yOf(line), widthPx, yOf(line + 1) - yOf(line));
      from += count;
    }
  }
}
