/** The large-cluster implementation of the timeline's rows and drawing. */
import type { LargeClusterHistory } from '../../charts/history/LargeClusterHistory.ts';
import { layoutLargeRows } from '../../charts/history/layoutLargeRows.ts';
import type { Row, TimelineRows } from '../../charts/timeline/layoutRows.ts';
import type { TimelineSpace } from '../../charts/timeline/layoutTimeline.ts';
import type { TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import type { T } from '../../i18n/useT.ts';
import type { ShownFuture } from '../../store/time/future.ts';
import { traceStore } from '../../store/trace.ts';
import type { Surface } from '../../ui/LiveCanvas.tsx';
import { largeClusterHistory, emptyHistory } from '../large/largeClusterHistory.ts';
import { largeClusterNow } from '../large/largeClusterNow.ts';
import { describeBand } from './bandWords.ts';
import { bandsOf, drawBandNames, drawBandWords, type WordSpace } from './drawBandWords.ts';
import { drawCounts } from './drawCounts.ts';

export const largeTimeline = {
  /**
   * Returns a value that changes whenever the summary rows of the large cluster's timeline change.
   */
  stamp: (): number => largeClusterHistory()?.version ?? -1,

  rows({ lanes, shards }: TimelineModel, heightPx: number, scrollPx: number): TimelineRows {
    const sites = largeClusterNow()?.sites.length ?? 1;
    const counts = { sites, lanes: lanes.length, shards: shards.length };
    return layoutLargeRows({ ...counts, heightPx, scrollPx });
  },

  /** Returns the timeline's summary row (band) for the site that a node is in. */
  bandOf: ({ cluster }: TimelineRows, node: number): Row | undefined =>
    cluster?.sites[largeClusterNow()?.siteOf[node] ?? -1],

  drawBands(plot: Surface, space: TimelineSpace): void {
    const history = largeClusterHistory();
    if (history !== null) drawCounts(plot, history, space);
  },

  /**
   * Draws a what-if simulation with the same vertical scale as the open run, so that the site
   * summary rows continue at the same height.
   */
  drawFuture(plot: Surface, space: TimelineSpace, shown: ShownFuture): void {
    const [history, future] = [largeClusterHistory(), futureOf(shown)];
    if (history === null || future === null) return;
    history.most.inSite = future.most.inSite = Math.max(history.most.inSite, future.most.inSite);
    drawCounts(plot, future, space);
  },

  drawWords(plot: Surface, space: WordSpace, atUs: number, t: T): void {
    const history = largeClusterHistory();
    if (history !== null) drawBandWords(plot, { history, atUs, t }, space);
  },

  drawNames(surface: Surface, rows: TimelineRows, gutterPx: number, atUs: number, t: T): void {
    const history = largeClusterHistory();
    if (history !== null) drawBandNames(surface, { history, atUs, t }, rows, gutterPx);
  },

  /** Describes the summary row under the pointer, for the tooltip. */
  describe(rows: TimelineRows, yPx: number, atUs: number, t: T): readonly string[] {
    const history = largeClusterHistory();
    const band = bandsOf(rows).findIndex((row) => yPx >= row.yPx && yPx < row.yPx + row.heightPx);
    return history === null || band < 0 ? [] : describeBand({ history, atUs, t }, band);
  },
};

const futures = new WeakMap<ShownFuture, LargeClusterHistory>();

/**
 * Returns a history that consists of the run up to the start of the what-if simulation, followed by
 * that simulation.
 */
function futureOf(shown: ShownFuture): LargeClusterHistory | null {
  const known = futures.get(shown);
  if (known !== undefined) return known;
  const history = emptyHistory();
  if (history === null) return null;
  const past = traceStore.getState().list.events.filter(({ atUs }) => atUs <= shown.atUs);
  for (const event of [...past, ...shown.events]) history.take(event);
  history.evaluate();
  futures.set(shown, history);
  return history;
}
