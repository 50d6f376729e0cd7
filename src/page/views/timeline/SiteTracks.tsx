import type { LargeClusterHistory } from '../../charts/history/LargeClusterHistory.ts';
import { timeToPx, type TimeView } from '../../charts/time/TimeView.ts';
import { useT } from '../shared/language/useT.ts';
import { futureStore, type ShownFuture } from '../../store/time/future.ts';
import { runClock } from '../../store/time/runClock.ts';
import { traceStore } from '../../store/trace.ts';
import { LiveText } from '../shared/live/LiveText.tsx';
import { emptyHistory, largeClusterHistory } from '../shared/largeCluster/largeClusterHistory.ts';
import { useLargeCluster } from '../shared/largeCluster/largeClusterNow.ts';
import { siteName } from '../shared/largeCluster/siteName.ts';
import { bandCount, describeBand, type BandMoment } from './bandWords.ts';
import { knownUs } from './camera.ts';
import { drawCounts } from './drawCounts.ts';
import { SeriesTrack } from './SeriesTrack.tsx';
import type { RunSession } from '../../store/session/session.ts';
import { useScopedStore, useSession } from '../../store/session/context.ts';
import type { Surface } from '../../ui/Surface.ts';
import styles from './Timeline.module.css';

/** The tracks of a large cluster: the shards that each site serves, and those without a master. */
export function SiteTracks() {
  const session = useSession();
  const t = useT();
  const cluster = useLargeCluster();
  const changes = useScopedStore(futureStore, (future) => future.changes);
  if (cluster === null) return null;
  const titles = [
    ...cluster.sites.map((site) => siteName(t, cluster, site)),
    t('timeline.noMaster'),
  ];
  const read = (atUs: number, words: (moment: BandMoment) => string): string => {
    const history = largeClusterHistory(session);
    return history === null ? '' : words({ history, atUs, t });
  };
  return titles.map((title, band) => (
    <SeriesTrack
      key={title}
      row={{ title, spans: [] }}

      stamp={() => `${largeClusterHistory(session)?.version}/${changes}`}
      draw={(surface, view) => drawBand(session, surface, view, band)}
      valueAt={(atUs) => read(atUs, (moment) => String(bandCount(moment, band)))}
      describe={(atUs) => read(atUs, (moment) => describeBand(moment, band).join('\n'))}
    >
      <span className={styles.atCursor}>
        <LiveText
          className={styles.caption}
          read={() =>
            read(runClock(session).cursorUs, (moment) =>
              describeBand(moment, band).slice(1).join(', '),
            )
          }
        />
      </span>
    </SeriesTrack>
  ));
}

function drawBand(session: RunSession, surface: Surface, view: TimeView, band: number): void {
  const history = largeClusterHistory(session);
  const { shown } = futureStore.get(session);
  if (history === null) return;
  const future = shown && futureOf(session, shown);
  // Both use one vertical scale, so that a band continues at the same height.
  if (future)
    history.most.inSite = future.most.inSite = Math.max(history.most.inSite, future.most.inSite);
  drawCounts(surface, history, band, { view, widthPx: surface.width, headUs: knownUs(session) });
  const leftPx = Math.max(0, timeToPx(view, knownUs(session), surface.width));
  if (!future || leftPx >= surface.width) return;
  const sinceUs = knownUs(session) - shown.atUs;
  const then = { fromUs: Math.max(shown.atUs, view.fromUs - sinceUs), toUs: view.toUs - sinceUs };
  const space = { view: then, widthPx: surface.width - leftPx, headUs: shown.atUs + shown.forUs };
  surface.context.save();
  surface.context.translate(leftPx, 0);
  surface.context.globalAlpha = 0.5;
  drawCounts(surface, future, band, space);
  surface.context.restore();
}

const futures = new WeakMap<ShownFuture, LargeClusterHistory>();

/** Returns the history of the run up to the start of a what-if simulation, and of that simulation. */
function futureOf(session: RunSession, shown: ShownFuture): LargeClusterHistory | null {
  const known = futures.get(shown);
  if (known !== undefined) return known;
  const history = emptyHistory(session);
  if (history === null) return null;
  for (const event of [...traceStore.get(session).list.until(shown.atUs), ...shown.events])
    history.take(event);
  history.evaluate();
  futures.set(shown, history);
  return history;
}
