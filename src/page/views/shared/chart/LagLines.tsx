import { useEffect, useEffectEvent, useRef, type CSSProperties } from 'react';
import {
  lagPaths,
  lagScaleUs,
  type LagPaths,
  type LagSample,
} from '../../../charts/replication/lagPaths.ts';
import { bucketRange, niceByteTop } from '../../../charts/series/layoutSeries.ts';
import { LAG_STEP_US, LagField } from '../../../../model/protocol/LagSnapshot.ts';
import { onTick } from '../../../store/link/frameLoop.ts';
import { runClock } from '../../../store/time/runClock.ts';
import { lagSeries } from '../runData/lagSamples.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';
import styles from './LagLines.module.css';

export type LagUnit = 'ageUs' | 'bytes';

interface LagLinesProps {
  readonly lines: readonly { readonly node: number; readonly style?: CSSProperties }[];
  readonly unit: LagUnit;
  readonly spanUs: number;
  readonly widthPx: number;
  readonly heightPx: number;
  /** The least lag that the full height stands for, with which several plots share one scale. */
  readonly topMin?: number;
  /** Receives the top of the scale that these lines need. */
  readonly onScale: (top: number) => void;
}

const PATHS: readonly (keyof LagPaths)[] = ['fullSync', 'area', 'line', 'gap', 'breaks'];
/** A plot moves very little between two samples, so it is redrawn less often. */
const REDRAW_US = 2 * LAG_STEP_US;
/** The shortest scale in bytes, on which a replica that is in sync stays near the axis. */
const SCALE_BYTES_MIN = 1_024;

/** The recent lag of some replicas, on one scale. It is redrawn without rendering. */
export function LagLines(props: LagLinesProps) {
  const session = useSession();
  const workspace = useWorkspace();
  const { lines, unit, spanUs, widthPx, heightPx, topMin = 0, onScale } = props;
  const svg = useRef<SVGSVGElement>(null);
  const shape = [lines.map(({ node }) => node), unit, spanUs, widthPx, heightPx, topMin].join('/');
  const draw = useEffectEvent((toUs: number): void => {
    const series = lines.map(({ node }) => readSamples(session, node, unit, toUs, spanUs));
    const peak = series.flat().reduce((most, { lag }) => (lag > most ? lag : most), 0);
    const top = unit === 'bytes' ? niceByteTop(peak, SCALE_BYTES_MIN) : lagScaleUs(peak);
    const lagMax = Math.max(top, topMin);
    for (const [line, samples] of series.entries()) {
      const paths = lagPaths(samples, { widthPx, heightPx, fromUs: toUs - spanUs, toUs, lagMax });
      for (const [at, name] of PATHS.entries()) {
        const path = svg.current?.children[line]?.children[at];
        if (path?.getAttribute('d') !== paths[name]) path?.setAttribute('d', paths[name]);
      }
    }
    onScale(top);
  });
  useEffect(() => {
    let drawn = '';
    return onTick(workspace, () => {
      const { playing } = session.state.transport;
      const stepUs = playing ? REDRAW_US : LAG_STEP_US;
      const toUs = Math.floor(runClock(session).nowUs / stepUs) * stepUs;
      // While the run is paused, a new frame may have the same time but belong to another branch.
      const wanted = `${shape}/${toUs}/${playing ? '' : session.frames.serial}`;
      if (wanted !== drawn) draw(toUs);
      drawn = wanted;
    });
  }, [workspace, session, shape]);
  return (
    <svg ref={svg} className={styles.lines} viewBox={`0 0 ${widthPx} ${heightPx}`} aria-hidden>
      {lines.map(({ node, style }) => (
        <g key={node} style={style}>
          {PATHS.map((path) => (
            <path key={path} data-path={path} />
          ))}
        </g>
      ))}
    </svg>
  );
}

function readSamples(
  session: RunSession,
  node: number,
  unit: LagUnit,
  nowUs: number,
  spanUs: number,
): readonly LagSample[] {
  const series = lagSeries(session, node);
  if (series === undefined) return [];
  const [first, last] = bucketRange(series, { nowUs, spanUs });
  const samples: LagSample[] = [];
  for (let bucket = first + 1; bucket <= last; bucket++) {
    const isFullSync = series.at(bucket, LagField.isFullSync);
    const lag = series.at(bucket, LagField[unit]);
    if (Number.isNaN(isFullSync)) continue;
    samples.push({ atUs: bucket * series.stepUs, lag, isFullSync: isFullSync === 1 });
  }
  return samples;
}
