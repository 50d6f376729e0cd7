import { Fragment, useCallback, useEffect, useRef, type RefObject } from 'react';
import { lagPaths, type LagPaths } from '../../charts/replication/lagPaths.ts';
import { useT, type T } from '../../i18n/useT.ts';
import { onTick } from '../../store/link/frameLoop.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { runStore } from '../../store/run.ts';
import { runClock } from '../../store/time/runClock.ts';
import { LiveText } from '../../ui/LiveText.tsx';
import { useSize } from '../../ui/useSize.ts';
import { shownLag } from '../runData/lagSamples.ts';
import { describeBytes } from '../labels/describeBytes.ts';
import { TimeAxis } from '../chart/TimeAxis.tsx';
import { useSummarized } from '../runData/useSummarized.ts';
import { Chart } from '../chart/Chart.tsx';
import { hueOfShard } from '../chart/hueOf.ts';
import { lagSamplesOf, readLag, type ShownRow } from './readLag.ts';
import styles from './ReplicationLag.module.css';
import { LAG_SPAN_US, LAG_STEP_US } from '../../protocol/LagSnapshot.ts';
import { frames } from '../../store/link/link.ts';

const PATHS: readonly (keyof LagPaths)[] = ['fullSync', 'area', 'line', 'gap', 'breaks'];
/** The minimum range of the lag axis, so that the lag of a single write appears as a small bump. */
const BYTES_LEAST = 400;
const NO_ROWS: readonly ShownRow[] = [];

/**
 * A chart of each replica's replication lag in bytes over the last ten seconds, on a shared scale.
 */
export function ReplicationLag() {
  const t = useT();
  const nameOf = useNameOf();
  const { rows = NO_ROWS, omitted = 0 } = useSummarized(readLag) ?? {};
  const grid = useRef<HTMLDivElement>(null);
  const peak = usePlots(grid, rows);
  const scale = useCallback(() => secondsAgo(t), [t]);
  const readNote = (): string =>
    t(omitted > 0 ? 'overview.lagWorst' : 'overview.lagNote', {
      peak: describeBytes(t, peak.current),
      all: rows.length + omitted,
      shown: rows.length,
    });
  return (
    <Chart
      testId="replication-lag"
      title={t('overview.lag')}
      note={<LiveText subscribe={onTick} everyMs={0} read={readNote} />}
    >
      <div ref={grid} className={styles.rows} style={{ ['--rows' as string]: rows.length || 1 }}>
        {rows.map((row) => (
          <Fragment key={`${row.shard}/${row.replica}`}>
            <span className={styles.name} style={hueOfShard(row.shard)}>
              {row.replica < 0 ? t('overview.shard', { letter: row.letter }) : nameOf(row.replica)}
            </span>
            <svg className={styles.plot} aria-hidden>
              {PATHS.map((path) => (
                <path key={path} data-path={path} />
              ))}
            </svg>
            <span className={styles.value} data-state={row.state}>
              <LiveText subscribe={onTick} everyMs={0} read={() => describeLag(t, row)} />
            </span>
          </Fragment>
        ))}
        <TimeAxis className={styles.axis} scale={scale} />
      </div>
    </Chart>
  );
}

function secondsAgo(t: T) {
  const all = LAG_SPAN_US / 1_000_000;
  const ticks = [0, all, all / 2].map((seconds) => ({
    value: -seconds,
    label: t('overview.secondsAgo', { count: seconds }),
  }));
  return { domain: [-all, 0] as const, ticks };
}

function describeLag(t: T, { state, replica }: ShownRow): string {
  if (state === 'connected') return describeBytes(t, shownLag(replica));
  if (state !== 'fullSync') return t(`overview.link_${state}`);
  const followers = runStore.getState().summary?.streams.flatMap(({ replicas }) => replicas);
  const { bytes = 0, receivedBytes = 0 } =
    followers?.find(({ node }) => node === replica)?.sync ?? {};
  return bytes <= 0
    ? t('overview.link_fullSync')
    : t('overview.fullSyncAt', { percent: Math.floor((100 * receivedBytes) / bytes) });
}

/**
 * Redraws the lag plots without re-rendering.
 * @returns a ref to the highest lag that the plots show
 */
function usePlots(
  grid: RefObject<HTMLElement | null>,
  rows: readonly ShownRow[],
): RefObject<number> {
  const peak = useRef(0);
  const { width, height } = useSize(grid);
  useEffect(() => {
    const plots = [...(grid.current?.querySelectorAll('svg') ?? [])];
    const { width: widthPx = 0, height: heightPx = 0 } = plots[0]?.getBoundingClientRect() ?? {};
    let drawn = '';
    return onTick(() => {
      const toUs = Math.floor(runClock().nowUs / LAG_STEP_US) * LAG_STEP_US;
      // While the run is paused, include the state snapshot's serial number in the redraw key. A
      // new snapshot may have the same time but belong to an alternative history of the run.
      const wanted = `${toUs}/${runStore.getState().transport.playing ? '' : frames.serial}`;
      if (wanted === drawn) return;
      drawn = wanted;
      const samples = rows.map(({ nodes }) => lagSamplesOf(nodes, toUs));
      peak.current = Math.max(0, ...samples.flat().map(({ bytes }) => bytes || 0));
      const bytesMax = Math.max(BYTES_LEAST, peak.current);
      const plot = { fromUs: toUs - LAG_SPAN_US, toUs, bytesMax, widthPx, heightPx };
      for (const [row, svg] of plots.entries()) {
        const paths = lagPaths(samples[row] ?? [], plot);
        for (const [at, name] of PATHS.entries()) svg.children[at]?.setAttribute('d', paths[name]);
      }
    });
  }, [grid, rows, width, height]);
  return peak;
}
