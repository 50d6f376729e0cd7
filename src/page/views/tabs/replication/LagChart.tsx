import { useRef, type CSSProperties, type ReactNode } from 'react';
import type { Rows } from '../../../../model/base/csv.ts';
import { formatBytes } from '../../../../model/base/formatQuantity.ts';
import { formatShortTime } from '../../../../model/base/formatTime.ts';
import { LagField } from '../../../../model/protocol/LagSnapshot.ts';
import type { ReplicaProgress } from '../../../../model/protocol/replication/CatchUpView.ts';
import { chartSpanUs } from '../../../charts/series/layoutSeries.ts';
import { seriesRows } from '../../../charts/series/seriesRows.ts';
import { useSelection } from '../../../store/selection.ts';
import { useSize } from '../../../ui/useSize.ts';
import { LagLines, type LagUnit } from '../../shared/chart/LagLines.tsx';
import { useT } from '../../shared/language/useT.ts';
import { lagSeries } from '../../shared/runData/lagSamples.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun } from '../../../store/session/context.ts';
import styles from './Lane.module.css';

/** The replicas of a master have one colour, and differ in these patterns. */
const DASHES = ['none', '6 3', '2 2', '8 2 2 2', '12 4'];
/** More lines cannot be told apart. The selected replica is drawn in addition. */
const LINES_MAX = 8;

export interface LagScale {
  readonly unit: LagUnit;
  /** The top of the scale that all rows share. */
  readonly top: number;
  /** Receives the top that this row needs. */
  readonly onScale: (top: number) => void;
}

/** The style of the line of a master's replica with this index. */
export function lineStyleOf(index: number): CSSProperties {
  return { color: 'var(--hue)', strokeDasharray: DASHES[index % DASHES.length] };
}

/** The recent lag of one master's replicas. */
export function LagChart(
  props: LagScale & { readonly replicas: readonly ReplicaProgress[] },
): ReactNode {
  const t = useT();
  const { replicas, unit, top, onScale } = props;
  const spanUs = useRun((run) => chartSpanUs(run.transport.nowUs));
  const selected = useSelection((selection) => selection.node);
  const plot = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(plot);
  const lines = replicas
    .map(({ node }, at) => ({ node, style: lineStyleOf(at) }))
    .filter(({ node }, at) => at < LINES_MAX || node === selected);
  return (
    <div className={styles.chart} data-testid="lag-chart">
      <div className={styles.values}>
        <span>{unit === 'bytes' ? formatBytes(top) : formatShortTime(top)}</span>
        <span>0</span>
      </div>
      <div ref={plot} className={styles.plot}>
        <LagLines
          {...{ lines, unit, spanUs, onScale }}
          widthPx={width}
          heightPx={height}
          topMin={top}
        />
      </div>
      <div className={styles.times}>
        <span>{t('replication.ago', { time: formatShortTime(spanUs) })}</span>
        <span>{t('replication.now')}</span>
      </div>
    </div>
  );
}

/** Returns each replica's lag samples in the lag chart's time range, as rows for CSV export. */
export function lagRows(session: RunSession): Rows {
  const { summary, transport } = session.state;
  const rows = (summary?.nodes ?? []).flatMap(({ index, name }) => {
    const series = lagSeries(session, index);
    if (series === undefined) return [];
    const samples = seriesRows(series, [LagField.bytes, LagField.ageUs], transport.nowUs);
    return samples.map((sample) => [name, ...sample]);
  });
  return [['replica', 'time_s', 'behind_bytes', 'behind_us'], ...rows];
}
