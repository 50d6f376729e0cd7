import { useEffect, useRef, type PointerEvent } from 'react';
import {
  lagPaths,
  lagScaleUs,
  type LagPaths,
  type LagSample,
} from '../../../charts/replication/lagPaths.ts';
import { bucketRange } from '../../../charts/series/layoutSeries.ts';
import { formatShortTime } from '../../../charts/time/formatTime.ts';
import { useT } from '../../../i18n/useT.ts';
import { LAG_SPAN_US, LAG_STEP_US, LagField } from '../../../protocol/LagSnapshot.ts';
import { onTick } from '../../../store/link/frameLoop.ts';
import { frames } from '../../../store/link/link.ts';
import { runStore } from '../../../store/run.ts';
import { runClock } from '../../../store/time/runClock.ts';
import { describeBytes } from '../../shared/labels/describeBytes.ts';
import { lagSeries, shownLag } from '../../shared/runData/lagSamples.ts';
import styles from './NodeCard.module.css';

const PATHS: readonly (keyof LagPaths)[] = ['fullSync', 'area', 'line', 'gap', 'breaks'];
/** The plot's own units in one em. */
const UNITS = 14;
const HEIGHT = 1.7;
/** A plot this small moves by less than a pixel between two samples, so it is redrawn less often. */
const REDRAW_US = 2 * LAG_STEP_US;

/** A replica's lag over the last ten seconds. It is drawn without rendering. */
export function LagPlot({ node, width }: { readonly node: number; readonly width: number }) {
  const t = useT();
  const svg = useRef<SVGSVGElement>(null);
  const scaleUs = useRef(0);
  useEffect(() => {
    let drawn = '';
    return onTick(() => {
      const { playing } = runStore.getState().transport;
      const stepUs = playing ? REDRAW_US : LAG_STEP_US;
      const toUs = Math.floor(runClock().nowUs / stepUs) * stepUs;
      // While the run is paused, a new frame may have the same time but belong to another branch.
      const wanted = `${toUs}/${playing ? '' : frames.serial}`;
      if (wanted === drawn) return;
      drawn = wanted;
      const samples = samplesOf(node, toUs);
      scaleUs.current = lagScaleUs(Math.max(0, ...samples.map(({ lagUs }) => lagUs || 0)));
      const size = { widthPx: width * UNITS, heightPx: HEIGHT * UNITS };
      const plot = { ...size, fromUs: toUs - LAG_SPAN_US, toUs, lagUsMax: scaleUs.current };
      const paths = lagPaths(samples, plot);
      for (const [at, name] of PATHS.entries())
        svg.current?.children[at]?.setAttribute('d', paths[name]);
    });
  }, [node, width]);
  const explain = ({ currentTarget }: PointerEvent<HTMLElement>): void => {
    const bytes = describeBytes(t, shownLag(node));
    currentTarget.title = t('cards.lagTip', { top: formatShortTime(scaleUs.current), bytes });
  };
  return (
    <span className={styles.plot} style={{ width: `${width}em` }} onPointerMove={explain} data-part>
      <svg ref={svg} viewBox={`0 0 ${width * UNITS} ${HEIGHT * UNITS}`} aria-hidden>
        {PATHS.map((path) => (
          <path key={path} data-path={path} />
        ))}
      </svg>
    </span>
  );
}

function samplesOf(node: number, nowUs: number): readonly LagSample[] {
  const series = lagSeries(node);
  if (series === undefined) return [];
  const [first, last] = bucketRange(series, { nowUs, spanUs: LAG_SPAN_US });
  const samples: LagSample[] = [];
  for (let bucket = first + 1; bucket <= last; bucket++) {
    const isFullSync = series.at(bucket, LagField.isFullSync);
    const lagUs = series.at(bucket, LagField.ageUs);
    if (Number.isNaN(isFullSync)) continue;
    samples.push({ atUs: bucket * series.stepUs, lagUs, isFullSync: isFullSync === 1 });
  }
  return samples;
}
